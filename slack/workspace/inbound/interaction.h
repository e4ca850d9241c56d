// Parses button presses and modal submissions.
#pragma once

#include <string_view>

#include "slack/workspace/inbound/request.h"

namespace slack {

// `payload` is the form's field of that name. Any other interaction is an UnknownEvent.
[[nodiscard]] Request parse_interaction(std::string_view payload, crdt::WallTime signed_at);

}  // namespace slack
