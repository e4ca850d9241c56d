// Interactions: what Slack says when somebody presses a button of a message.
#pragma once

#include <string_view>

#include "slack/inbound/request.h"

namespace slack {

// `payload` is the form's field of that name. Anything but a block action is an UnknownEvent.
[[nodiscard]] Request parse_interaction(std::string_view payload, crdt::WallTime signed_at);

}  // namespace slack
