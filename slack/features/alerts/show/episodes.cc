#include "slack/features/alerts/show/episodes.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"

namespace slack::alerts {
namespace {

bool was_aware_of(const Episode& episode, const Episode& other) {
  return std::ranges::any_of(
      other.slots, [&](const std::string& slot) { return episode.record.known.contains(slot); });
}

// Whether `id` is a firing that was seen and has not ended, reported with another start.
bool is_restated(const Episode& episode, const FiringId& id) {
  return id.start < episode.closed_at && std::ranges::any_of(
                                             episode.firings,
                                             [&](const auto& one) {
                                               const auto& [other, firing] = one;
                                               return other.fingerprint == id.fingerprint &&
                                                      id.start <= other.start + kStartsDifferMax &&
                                                      !(firing.end && *firing.end <= id.start) &&
                                                      was_seen(episode, other);
                                             });
}

// Whether merging would hide no alert from the people who closed `episode`.
bool accounts_for(const Episode& episode, const Episode& other) {
  return episode.closed_at && std::ranges::all_of(other.firings, [&](const auto& firing) {
           return covers(episode, firing.first);
         });
}

}  // namespace

bool has_seen_flags(const Episode& episode) {
  return std::ranges::any_of(episode.seen_flags, [](const auto& flag) { return flag.second; });
}

bool was_seen(const Episode& episode, const FiringId& id) {
  const bool began_before = id.start < episode.closed_at;
  if (crdt::injected(crdt::Bug::kUnseenAlertSwallowed) && began_before) return true;
  const auto flag = episode.seen_flags.find(id.text());
  if (flag != episode.seen_flags.end() && flag->second) return true;
  const auto listed = episode.firings.find(id);
  const bool marked = has_seen_flags(episode);
  // Only times are known if release 0.2.0 listed the firing or closed the incident, or if the
  // incident has been purged.
  if (listed == episode.firings.end()) return !marked && began_before && episode.has_unlisted();
  return !(marked && listed->second.demand) && listed->second.recorded_at <= episode.closed_at;
}

bool covers(const Episode& episode, const FiringId& id) {
  const auto listed = episode.firings.find(id);
  const bool is_listed = listed != episode.firings.end();
  if (!episode.closed_at) return is_listed;
  return (is_listed && listed->second.end) || was_seen(episode, id) || is_restated(episode, id);
}

FiringId current_firing(const Group& group, FiringId id) {
  for (;;) {
    std::optional<crdt::WallTime> end;
    for (const Episode& episode : group.episodes) {
      const auto listed = episode.firings.find(id);
      if (listed != episode.firings.end()) end = std::max(end, listed->second.end);
    }
    if (!end) return id;
    id.start = std::chrono::floor<std::chrono::milliseconds>(std::max(*end, id.start)) +
               std::chrono::milliseconds(1);
  }
}

bool are_duplicates(const Episode& a, const Episode& b) {
  if (!a.declared || !b.declared || was_aware_of(a, b) || was_aware_of(b, a)) return false;
  if (!a.closed_at && !b.closed_at) return true;
  const bool overlap = std::ranges::any_of(
      a.firings, [&](const auto& firing) { return b.firings.contains(firing.first); });
  return overlap && (accounts_for(a, b) || accounts_for(b, a));
}

}  // namespace slack::alerts
