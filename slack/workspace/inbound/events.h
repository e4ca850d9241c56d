// Events: the JSON half of slack/workspace/inbound/request.h, without signatures.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

#include "slack/workspace/inbound/request.h"

namespace slack {

// Unknown members are ignored; optional ones may be absent or null. `signed_at` is when Slack sent
// it.
[[nodiscard]] Request parse_event(std::string_view body, crdt::WallTime signed_at);

// Identifies whatever a message asks for, however many events deliver it.
[[nodiscard]] crdt::RequestId message_request_id(std::string_view channel, std::string_view ts);

// Reads a message object. A message without text, such as an alert, gets that of its attachments.
[[nodiscard]] UserMessage read_message(const nlohmann::json& message);

}  // namespace slack
