// The admin routes of the read models. See docs/reference/http-api.md.
#pragma once

#include <vector>

#include "slack/features/models/read_models.h"
#include "slack/runtime/feature/route.h"

namespace slack::models {

[[nodiscard]] std::vector<Route> model_routes();

// One row for each item of the "models" that GET /models returns.
[[nodiscard]] Table model_list_table(const nlohmann::json& models);

void serve_model_route(FeatureContext& context, ReadModels& models, const RouteRequest& request,
                       const Respond& respond);

}  // namespace slack::models
