// Explains what a delivery would do, for `muster alerts test`.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/alerts/intake.h"

namespace slack::alerts {

// Lists the rule, the severity and the people of each alert. The format is AlertPlan in
// docs/openapi.yaml.
[[nodiscard]] nlohmann::json explain_alerts(const Intake& intake, const Payload& payload);

}  // namespace slack::alerts
