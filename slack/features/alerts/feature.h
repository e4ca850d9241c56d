// The feature that receives alerts over HTTP. See docs/guides/alerts.md.
#pragma once

#include <memory>

#include "slack/domain/alert/model/self_alerts.h"
#include "slack/runtime/feature/feature.h"

namespace slack::alerts {

[[nodiscard]] std::unique_ptr<Feature> make_alert_feature(
    std::shared_ptr<const PagingHealthSource> paging);

}  // namespace slack::alerts
