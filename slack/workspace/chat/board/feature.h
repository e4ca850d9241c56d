// The board feature: keeps one pinned, current task list in each channel.
// See docs/design/boards.md.
//
// Every peer tracks the channels with unfinished work, so any of them can take over. Only the owner
// of an installation calls Slack.
#pragma once

#include <cstddef>
#include <memory>
#include <string_view>

#include "slack/workspace/feature/slack_feature.h"

namespace slack::chat {

inline constexpr std::string_view kBoardFeature = "board";

// Six hours of updates at Slack's rate limit. Further channels wait in the log.
inline constexpr std::size_t kPendingChannelsMax = 16'384;

[[nodiscard]] std::unique_ptr<Feature> make_board_feature(
    std::size_t channels_max = kPendingChannelsMax);

}  // namespace slack::chat
