// An ordered fold that reconstructs an incident as it was at an earlier time.
//
// It starts from the present and takes back later events, so it also works after the incident's
// oldest events have expired.
#pragma once

#include "crdt/document/document.h"
#include "slack/domain/incident/model/history.h"

namespace slack::incident {

// Returns a copy of `document`, for display only, without the activities that sort after `time`.
// Tasks that were added later are marked as removed. REQUIRES all activities since `time`.
[[nodiscard]] crdt::Document rewind(const crdt::Document& document, const History& history,
                                    crdt::WallTime time);

// The time at which an activity takes effect in that order. It is never before the activity's own.
[[nodiscard]] inline crdt::WallTime effective_time(const Activity& activity) {
  return crdt::WallTime(std::chrono::seconds(activity.order.second));
}

// Returns the time from which on `history`, a result of load_history(), is complete.
[[nodiscard]] inline crdt::WallTime history_start(const FeatureContext& context,
                                                  const ChannelId& id, const History& history) {
  const crdt::WallTime cutoff = context.cutoff().of(id.incident_key());
  const bool may_be_cut = history.size() >= kHistoryRecordsMax / 2 - 1;
  return may_be_cut ? std::max(cutoff, effective_time(history.front())) : cutoff;
}

}  // namespace slack::incident
