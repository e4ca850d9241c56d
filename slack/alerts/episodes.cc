#include "slack/alerts/episodes.h"

#include <algorithm>

namespace slack::alerts {
namespace {

constexpr std::chrono::hours kLateDeliveryMax{1};  // Covers group_interval and retries.

bool was_aware_of(const Episode& episode, const Episode& other) {
  return std::ranges::any_of(other.slots, [&](const std::string& slot) {
    return episode.record.known.find(slot) != std::string::npos;
  });
}

// Whether merging would hide nothing that began after `episode` was closed.
bool closure_extends_to(const Episode& episode, const Episode& other) {
  if (!episode.closed_at) return true;
  if (other.closed_at) return other.record.start <= *episode.closed_at;
  return std::ranges::all_of(
      other.firings, [&](const auto& firing) { return covers(episode, firing.first, true); });
}

}  // namespace

bool may_be_late(const Episode& episode, const FiringId& id, crdt::WallTime now) {
  const crdt::WallTime recently = now - kLateDeliveryMax;
  return episode.closed_at > recently && id.start >= std::min(episode.record.start, recently);
}

bool covers(const Episode& episode, const FiringId& id, bool accepts_late) {
  const auto listed = episode.firings.find(id);
  if (!episode.closed_at) return listed != episode.firings.end();
  const bool began_before = id.start < *episode.closed_at;
  // The second condition does not depend on the sender's clock.
  if (listed != episode.firings.end()) {
    return began_before || listed->second.recorded_at <= *episode.closed_at;
  }
  if (!began_before) return false;
  bool had_ended = false;
  for (const auto& [other, firing] : episode.firings) {
    if (other.fingerprint != id.fingerprint) continue;
    if (!firing.end || *firing.end > id.start) return true;  // Only its start has changed.
    had_ended = true;
  }
  // Those who closed the incident saw this alert as resolved.
  if (had_ended && !episode.has_unlisted()) return false;
  return accepts_late || episode.has_unlisted();
}

bool are_duplicates(const Episode& a, const Episode& b) {
  if (!a.declared || !b.declared || was_aware_of(a, b) || was_aware_of(b, a)) return false;
  if (!a.closed_at && !b.closed_at) return true;
  const bool overlap = std::ranges::any_of(
      a.firings, [&](const auto& firing) { return b.firings.contains(firing.first); });
  return overlap && closure_extends_to(a, b) && closure_extends_to(b, a);
}

}  // namespace slack::alerts
