// Converts a message that Slack has sent to the form in which an incident stores it.
#pragma once

#include "slack/domain/incident/model/messages.h"
#include "slack/workspace/inbound/request.h"

namespace slack::incident {

// Shortens the text to what a task or a timeline entry can hold.
[[nodiscard]] MessageContent content_of(const UserMessage& message);

}  // namespace slack::incident
