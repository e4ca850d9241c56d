// The feature that serves incidents under /api/v1. See docs/reference/http-api.md.
#pragma once

#include <memory>

#include "slack/runtime/feature/feature.h"

namespace slack::api {

[[nodiscard]] std::unique_ptr<Feature> make_api_feature();

}  // namespace slack::api
