// Reads the bodies of PagerDuty's Events API v2 and of Opsgenie's call that creates an alert.
// Unknown keys are ignored. The key of a trigger may be empty.
#pragma once

#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {

[[nodiscard]] crdt::Result<AlertEvent> read_pagerduty_event(const nlohmann::json& body);
[[nodiscard]] crdt::Result<AlertEvent> read_opsgenie_alert(const nlohmann::json& body);

}  // namespace slack::alerts
