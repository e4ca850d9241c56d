// The feature that serves incidents under /api/v1. See docs/reference/http-api.md.
#pragma once

#include <memory>

#include "slack/domain/alert/own_pages.h"
#include "slack/runtime/feature/feature.h"

namespace slack::api {

[[nodiscard]] std::unique_ptr<Feature> make_api_feature(
    std::shared_ptr<alerts::PageDirectory> pages);

}  // namespace slack::api
