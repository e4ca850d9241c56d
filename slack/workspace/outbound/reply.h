// Ephemeral replies that belong to no particular feature.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack {

// Returns a message that shows `text` literally, shortened if it is very long.
[[nodiscard]] Message plain_message(std::string_view text);

// Returns the JSON of a stored reply, or an error if Slack would not accept it.
[[nodiscard]] crdt::Result<std::string> reply_again(std::string_view answer);

}  // namespace slack
