// Converts a message that Slack has sent to the form in which an incident stores it.
#pragma once

#include "slack/inbound/request.h"
#include "slack/incident/model/messages.h"

namespace slack::incident {

// Shortens the text to what a task or a timeline entry can hold.
[[nodiscard]] MessageContent content_of(const UserMessage& message);

}  // namespace slack::incident
