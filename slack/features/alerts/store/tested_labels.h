// Keeps the limits on an event's labels from changing how it is routed, or who may see it.
#pragma once

#include <string_view>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/intake.h"

namespace slack::alerts {

// If the rules make `whole` private, puts enough of it back into `kept` to make that private too.
void restore_privacy(const Rules& rules, const Labels& whole, Labels& kept);

// Returns alert_of(), with the values that the configuration tests for, even if they are hidden or
// beyond the limits. Each condition adds at most one, unless privacy needs more.
[[nodiscard]] Alert alert_to_route(const Intake& intake, const AlertEvent& event,
                                   std::string_view source);

}  // namespace slack::alerts
