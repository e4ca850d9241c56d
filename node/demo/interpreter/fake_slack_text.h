// Renders the fake Slack's messages and modals as text for a terminal.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "node/cli/common/mrkdwn_text.h"
#include "slack/fake/channels/channels.h"

namespace node::cli {

// Returns `if_none` if there are no messages.
[[nodiscard]] std::string draw_channel_messages(
    const std::vector<slack::fake::ChannelMessage>& messages, const TextStyle& style,
    std::string_view if_none);

// `view` is null if no modal is open.
[[nodiscard]] std::string draw_modal(const nlohmann::json& view, const TextStyle& style);

}  // namespace node::cli
