// Extracts the text that a reader of a Slack message sees.
// Reference: docs.slack.dev, "Block Kit" and "Legacy secondary message attachments".
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace slack {

// Returns Slack's markup. Uses the blocks if the message has no text of its own. Adds a forwarded
// message and an app's attachments, but not the previews of links.
[[nodiscard]] std::string message_text(const nlohmann::json& message);

}  // namespace slack
