// Answers conversations.history and conversations.replies, one page at a time.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "slack/fake/channels/channels.h"

namespace slack::fake {

// Lists the messages outside threads, newest first.
[[nodiscard]] nlohmann::json history_page(const Channels& channels, const std::string& channel,
                                          const nlohmann::json& arguments);

// Lists the thread that the argument `ts` names, oldest first.
[[nodiscard]] nlohmann::json replies_page(const Channels& channels, const std::string& channel,
                                          const nlohmann::json& arguments);

}  // namespace slack::fake
