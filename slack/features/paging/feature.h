// Pages whoever is on call, and takes their answer. See docs/design/paging.md.
#pragma once

#include <memory>

#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/alert/own_pages.h"
#include "slack/runtime/feature/feature.h"

namespace slack::paging {

[[nodiscard]] std::unique_ptr<Feature> make_feature(
    std::shared_ptr<alerts::PageDirectory> directory,
    std::shared_ptr<alerts::PagingHealthSource> health);

}  // namespace slack::paging
