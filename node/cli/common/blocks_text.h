// Renders Block Kit messages as text for a terminal.
//
// The results have no trailing newline. An unknown block is shown as its type in brackets, so no
// content is dropped silently.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "node/cli/common/mrkdwn_text.h"

namespace node::cli {

// Renders a message's blocks, or its text if it has none.
[[nodiscard]] std::string draw_message(const nlohmann::json& message, const TextStyle& style);

// Renders a response body. A body that is not JSON is shown as text.
[[nodiscard]] std::string draw_body(std::string_view body, const TextStyle& style);

}  // namespace node::cli
