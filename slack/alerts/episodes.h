// The rules that assign firings to episodes. docs/design/features.md states them.
#pragma once

#include "slack/alerts/group.h"

namespace slack::alerts {

// Whether the first delivery of an alert, at `now`, can have been delayed past the episode's end.
// Otherwise the alert was probably silenced until now, and needs attention.
[[nodiscard]] bool may_be_late(const Episode& episode, const FiringId& id, crdt::WallTime now);

// Whether the episode accounts for the firing, so that no new incident is needed. With
// `accepts_late`, a closed episode also accounts for unknown alerts that began before it closed.
[[nodiscard]] bool covers(const Episode& episode, const FiringId& id, bool accepts_late);

// Whether two episodes are one that peers opened separately, without knowing of each other.
[[nodiscard]] bool are_duplicates(const Episode& a, const Episode& b);

// Whether the end of the firing `ended` at `end` implies the end of the firing `id`. A sender may
// change the start of an alert while it fires.
[[nodiscard]] inline bool ends_with_it(const FiringId& id, const FiringId& ended,
                                       crdt::WallTime end) {
  return id.fingerprint == ended.fingerprint && (id.start == ended.start || id.start < end);
}

}  // namespace slack::alerts
