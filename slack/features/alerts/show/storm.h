// Limits how many incidents alerts open, and collects the other groups in a summary incident.
//
// The document alert/opened has a path for each incident that was opened within the period, with
// its severity as the value. A workspace's summary is a group of its own. Its firings are the
// capped groups, and it has a flag for each of their alerts.
#pragma once

#include <string>

#include "slack/features/alerts/show/timeline_writer.h"

namespace slack::alerts {

inline constexpr std::size_t kSummaryGroupsMax = 200;  // Listed on one summary's timeline.

// Whether the limit forbids another incident now. Less severe incidents do not count.
[[nodiscard]] bool is_storm(const Recording& recording, const StormLimit& limit,
                            std::string_view severity);
// Counts a new incident. Returns false if that could not be stored.
[[nodiscard]] bool count_opening(FeatureContext& context, const StormLimit& limit,
                                 const ChannelId& incident, const std::string& severity);

[[nodiscard]] std::string summary_key(const std::string& workspace);
// Stands for the group in a summary. `start` is that of the group's newest alert.
[[nodiscard]] FiringId summary_entry(const std::string& group, crdt::WallTime start);
// Names the seen flag of one alert of the group that `entry` stands for.
[[nodiscard]] FiringId id_in_summary(const FiringId& entry, const FiringId& id);
// Returns the summary that people closed while it listed this firing of the group, or nullptr.
[[nodiscard]] const Episode* summary_that_showed(const Group& summary, const std::string& group,
                                                 const FiringId& id);

// Returns the open summary that lists the entry, or else one that has listed a group within the
// period. Returns nullptr if the storm is a new one.
[[nodiscard]] Episode* current_summary(Group& summary, const FiringId& entry,
                                       const StormLimit& limit, crdt::WallTime now);

// Lists a capped group with its `firings`, and raises the summary to the entry's severity. Opens a
// summary incident if necessary.
const Episode& add_to_summary(TimelineWriter& summary, const StormLimit& limit, const Report& entry,
                              const std::vector<FiringId>& firings, crdt::WallTime now);

}  // namespace slack::alerts
