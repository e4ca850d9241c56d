// Explains what a delivery would do, for `muster alerts test`.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/show/placement.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

// Lists the rule, the severity and the people of each alert. The format is AlertPlan in
// docs/openapi.yaml.
[[nodiscard]] nlohmann::json explain_alerts(const Intake& intake, const Payload& payload);

// Lists nothing for an event that is no trigger or resolution, or that has no title.
[[nodiscard]] nlohmann::json explain_event(const Intake& intake, const AlertEvent& event,
                                           std::string_view source);

// Serves a request with the texts "mapping" and "body". Stores nothing.
[[nodiscard]] RouteResponse try_mapping(std::string_view request);

}  // namespace slack::alerts
