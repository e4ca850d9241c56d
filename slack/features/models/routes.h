// The admin routes of the read models. See docs/reference/http-api.md.
#pragma once

#include <vector>

#include "slack/base/text/shown_time.h"
#include "slack/features/models/read_models.h"
#include "slack/runtime/feature/route.h"

namespace slack::models {

[[nodiscard]] std::vector<Route> model_routes(ReadModels& models);

// One row for each item of the "models" that GET /models returns.
// Without a `reader`, its times are those of the CSV.
[[nodiscard]] Table model_list_table(const nlohmann::json& models,
                                     const std::optional<ReaderClock>& reader = {});

}  // namespace slack::models
