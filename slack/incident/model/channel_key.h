// The key of a channel's task list: "channel/<installation>/<channel>".
#pragma once

#include <string>
#include <string_view>

#include "slack/inbound/request.h"

namespace slack {

inline constexpr std::string_view kChannelKeyPrefix = "channel/";

// A channel belongs to the installation whose bot is in it.
[[nodiscard]] inline std::string document_key(const SlashCommand& command) {
  return std::string(kChannelKeyPrefix) + command.installation() + '/' + command.channel_id;
}

}  // namespace slack
