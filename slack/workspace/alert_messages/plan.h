// Compares a channel's alerts with its ledger, and lists the calls that would make them agree.
#pragma once

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/workspace/alert_messages/view.h"

namespace slack::alert_messages {

// A message is used again for this long after its alerts have ended. Its entry is then removed.
inline constexpr std::chrono::minutes kReusedWithin{30};
// Beyond these limits of one channel, topics go to the summary.
inline constexpr std::size_t kPostsPerPeriod = 10;
inline constexpr std::chrono::minutes kPostPeriod{10};
inline constexpr std::size_t kLiveMessagesMax = 100;

struct MessageStep {
  enum class Kind { kLookUp, kPost, kUpdate, kDelete };

  Kind kind = Kind::kPost;
  PostedMessage before{};
  PostedMessage after{};  // For posts and updates. Its `shown` is the hash of `text`.
  MessageText text{};
};

struct ChannelPlan {
  std::vector<MessageStep> steps;    // The most severe new topics come first.
  std::vector<std::string> expired;  // The ids of entries to remove.
  // The keys of alerts that people closed long ago, and whose senders have been silent since.
  std::vector<std::string> abandoned;
  std::set<Home> homes;  // A change to one of these can change the plan.
  std::optional<crdt::WallTime> changes_at;
};

[[nodiscard]] ChannelPlan plan_channel(FeatureContext& context, const alerts::Moment& moment,
                                       const Roster::Alerts& alerts,
                                       const std::vector<PostedMessage>& ledger);

}  // namespace slack::alert_messages
