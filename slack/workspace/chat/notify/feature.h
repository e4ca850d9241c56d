// The notice feature: everything that Muster tells Slack about an incident, except its board.
// See docs/design/boards.md.
#pragma once

#include <cstddef>
#include <memory>

#include "slack/workspace/chat/notify/shared.h"
#include "slack/workspace/feature/slack_feature.h"

namespace slack::chat {

struct NoticeLimits {
  std::size_t incidents = 16'384;               // Further changes wait in the log.
  std::size_t activities_per_incident = 1'000;  // The oldest undelivered ones are dropped.
};

[[nodiscard]] std::unique_ptr<Feature> make_notice_feature(std::shared_ptr<Shared> shared,
                                                           NoticeLimits limits = {});

}  // namespace slack::chat
