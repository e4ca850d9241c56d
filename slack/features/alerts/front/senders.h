// Chooses the sender's name for a delivery. An alert stays under the name with which it began to
// fire, so that a monitor can still repeat and resolve it after its name has changed.
#pragma once

#include <string>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/show/placement.h"

namespace slack::alerts {

// Both return `intake.token` or one of its former_senders(). A group has one name for all alerts.
[[nodiscard]] crdt::Result<std::string> sender_for(const Intake& intake, const AlertEvent& event);
[[nodiscard]] crdt::Result<std::string> sender_for(const Intake& intake, const Payload& payload);

}  // namespace slack::alerts
