// The shifts that have passed, which no later change may alter. See docs/design/changes.md.
//
// Before anything that shifts are computed from changes, the shifts up to that moment are recorded.
// They are at "past/<n>" in the document at schedule_key(), where n counts periods of kPastPeriod
// from the epoch. Of concurrent records of one period, the one that reaches furthest counts. Times
// without a record are computed from the present schedule. Pages never read the record. The path
// "created" has the time at which the schedule was first stored, unless 0.6.0 has stored it.
#pragma once

#include <chrono>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/oncall/setup.h"

namespace slack::oncall {

inline constexpr std::chrono::days kPastPeriod{28};  // Hourly turns of this time fit into a value.
inline constexpr int kPastPeriodsKept = 14;  // Besides the present one. That is over a year.

// Makes the schedule of that name right for the times before now. For a deleted one, pass an empty
// schedule.
void add_past(OnCallSetup& setup, const std::string& name, Schedule& schedule);
// Returns the epoch if that is not known.
[[nodiscard]] crdt::WallTime creation_of(OnCallSetup& setup, const std::string& name);
// Returns the schedules that have a record, including deleted ones. If `user` is given, it returns
// only those whose record has that person. REQUIRES PeerView::documents.
[[nodiscard]] std::vector<std::string> schedules_with_past(OnCallSetup& setup,
                                                           const std::string& user = "");

// Returns the edit of the document at schedule_key() that records the shifts until now, or the
// creation of a new schedule. Returns null while a document is corrupt.
[[nodiscard]] std::function<void(crdt::Edit&)> past_record(OnCallSetup& setup,
                                                           const std::string& name);
// Returns the schedules whose shifts can differ after a change of these entries of `people`.
[[nodiscard]] std::vector<std::string> schedules_affected_by(
    OnCallSetup& before, OnCallSetup& after, const std::vector<std::string>& entries);

// These store past_record() for one schedule, and for each that names the person.
void record_past(FeatureContext& context, const std::string& schedule);
void record_past_of(FeatureContext& context, const std::string& user);

void erase_past_of(crdt::Edit& edit, const std::string& person, crdt::WallTime since);

}  // namespace slack::oncall
