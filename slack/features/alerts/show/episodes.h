// The rules that assign firings to episodes. docs/design/alerts.md states them.
#pragma once

#include "slack/features/alerts/show/group.h"

namespace slack::alerts {

// Every incident of alerts has this flag, so that closing it always sets one.
inline constexpr std::string_view kOpeningFlag = "opening";

// Whether the episode was closed by a release that sets flags, and still has them.
[[nodiscard]] bool has_seen_flags(const Episode& episode);

// Whether the people who closed the episode had the firing before them. REQUIRES a closed episode.
[[nodiscard]] bool was_seen(const Episode& episode, const FiringId& id);

// Whether the episode accounts for the firing, so that no new incident is needed.
[[nodiscard]] bool covers(const Episode& episode, const FiringId& id);

// Returns the firing that a delivery of `id` reports. That is `id` itself, unless it has ended.
// Alertmanager resolves an alert while Prometheus cannot reach it, and then reports it again with
// the same start.
[[nodiscard]] FiringId current_firing(const Group& group, FiringId id);

// Whether two episodes are one that peers opened separately, without knowing of each other.
[[nodiscard]] bool are_duplicates(const Episode& a, const Episode& b);

// Whether the end of the firing `ended` at `end` implies the end of the firing `id`. A sender may
// change the start of an alert while it fires.
[[nodiscard]] inline bool ends_with_it(const FiringId& id, const FiringId& ended,
                                       crdt::WallTime end) {
  return id.fingerprint == ended.fingerprint && (id.start == ended.start || id.start < end);
}

}  // namespace slack::alerts
