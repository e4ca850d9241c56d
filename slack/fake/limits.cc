#include "slack/fake/limits.h"

#include <algorithm>
#include <array>
#include <utility>

namespace slack::fake {
namespace {

constexpr int kTier2 = 20;
constexpr int kTier3 = 50;
constexpr int kTier4 = 100;
constexpr int kMessagesPerMinute = 60;  // Of one channel.

}  // namespace

int SlackLimits::per_minute(std::string_view method) {
  static constexpr std::array<std::pair<std::string_view, int>, 8> kTiers{{
      {"chat.postMessage", kMessagesPerMinute},
      {"chat.postEphemeral", kTier4},
      {"chat.update", kTier3},
      {"chat.delete", kTier3},
      {"conversations.history", kTier3},
      {"pins.add", kTier2},
      {"pins.remove", kTier2},
      {"auth.test", kTier4},
  }};
  const auto* const found = std::find_if(kTiers.begin(), kTiers.end(),
                                         [&](const auto& tier) { return tier.first == method; });
  return found == kTiers.end() ? kTier2 : found->second;
}

std::chrono::seconds SlackLimits::take(crdt::WallTime now, std::string_view method,
                                       std::string_view channel) {
  const bool in_channel = method == "chat.postMessage";
  std::string key(method);
  if (in_channel) key.append(" ").append(channel);
  const int rate = per_minute(method);
  const auto each =
      std::chrono::duration_cast<crdt::WallClock::duration>(std::chrono::minutes(1)) / rate;
  const auto at_once = each * (in_channel ? kMessagesAtOnce : rate);
  crdt::WallTime& spent = spent_until_[key];
  const crdt::WallTime after = std::max(spent, now) + each;
  const auto over = after - now - at_once;
  if (over > crdt::WallClock::duration::zero()) {
    return std::chrono::ceil<std::chrono::seconds>(over);
  }
  spent = after;
  return std::chrono::seconds(0);
}

}  // namespace slack::fake
