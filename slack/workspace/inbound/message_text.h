// Extracts the text that a reader of a Slack message sees.
// Reference: docs.slack.dev, "Block Kit" and "Legacy secondary message attachments".
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

namespace slack {

// Returns Slack's markup: the text or the blocks, what is attached, and the titles of files. A
// table has one line for each row.
[[nodiscard]] std::string message_text(const nlohmann::json& message);

// Returns only what a person has attached to their words, such as a table or a forwarded message,
// but not the previews of links.
[[nodiscard]] std::string attached_text(const nlohmann::json& message);

}  // namespace slack
