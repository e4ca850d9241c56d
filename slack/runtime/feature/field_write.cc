#include "slack/runtime/feature/field_write.h"

#include <algorithm>
#include <chrono>

#include "crdt/base/injected_bugs.h"
#include "slack/runtime/feature/request_origin.h"

namespace slack {
namespace {

// A peer whose clock is slow still takes a request that is kSignatureAgeMax ahead of it, or a retry
// that comes that much later; a change asked for between the two is as far ahead as both together.
constexpr std::chrono::seconds kTimestampAheadMax = 2 * kSignatureAgeMax;
// Slack delivers a request within three seconds, and its timestamp drops up to one.
constexpr std::chrono::seconds kPromptWithin{5};

}  // namespace

std::chrono::seconds second_of(crdt::LwwTimestamp timestamp) {
  return std::chrono::floor<std::chrono::seconds>(std::chrono::microseconds(timestamp.micros));
}

bool asked_later(const crdt::Leaf& leaf, const crdt::Edit& edit, const Clocks& now) {
  if (crdt::injected(crdt::Bug::kLateRequestWins)) return false;
  const auto second = [](crdt::WallTime time) {
    return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  };
  const std::chrono::seconds asked = second_of(edit.time());
  const std::chrono::seconds cluster = second(now.cluster_time);
  const std::chrono::seconds present = std::max({asked, cluster, second(now.slack_time)});
  // If the request agrees with both estimates, it confirms them. Otherwise either may be slow.
  const bool prompt = present - std::min(asked, cluster) <= kPromptWithin;
  const std::chrono::seconds latest =
      prompt ? present + kPromptWithin : cluster + kTimestampAheadMax;
  return second_of(leaf.timestamp) > asked && second_of(leaf.timestamp) <= latest;
}

}  // namespace slack
