// Builders for interactive Block Kit JSON. Reference: docs.slack.dev/reference/block-kit.
//
// All text is plain text, in which Slack shows emoji codes but no links, mentions or formatting.
#pragma once

#include <cstddef>
#include <nlohmann/json.hpp>
#include <string_view>
#include <vector>

#include "slack/workspace/outbound/block_limits.h"
#include "slack/workspace/outbound/blocks.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::kit {

[[nodiscard]] nlohmann::json text(std::string_view plain, std::size_t chars_max = kSectionCharsMax);
[[nodiscard]] nlohmann::json section(std::string_view plain, nlohmann::json accessory = {});
[[nodiscard]] nlohmann::json actions(nlohmann::json elements);
[[nodiscard]] nlohmann::json button(std::string_view label, std::string_view action_id);
[[nodiscard]] nlohmann::json link_button(std::string_view label, std::string_view url);
// Returns `button` in red, with a dialog that asks `question` first.
[[nodiscard]] nlohmann::json confirmed(nlohmann::json button, std::string_view question);
[[nodiscard]] nlohmann::json option(std::string_view label, std::string_view value);
// An optional input. `id` becomes both its block_id and its element's action_id.
[[nodiscard]] nlohmann::json input(std::string_view id, std::string_view label,
                                   std::string_view hint, nlohmann::json element);
// The blocks of a message, for use in a view. Unlike the others, they hold mrkdwn.
[[nodiscard]] nlohmann::json message_blocks(const std::vector<Block>& blocks);
[[nodiscard]] nlohmann::json modal(std::string_view title, nlohmann::json blocks);
[[nodiscard]] nlohmann::json home(const std::vector<Block>& blocks);
[[nodiscard]] nlohmann::json message(const MessageText& content);

}  // namespace slack::kit
