// The rules that assign firings to episodes. docs/alerts.md states them for operators.
#pragma once

#include <chrono>

#include "slack/incident/alerts/group.h"

namespace slack::incident::alerts {

// How long after an incident closed the first delivery of an earlier alert still counts as late.
// It covers group_interval and retries. A later one was probably silenced, and needs attention.
inline constexpr std::chrono::hours kLateDeliveryMax{1};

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

}  // namespace slack::incident::alerts
