// Limits how many incidents alerts open, and collects the other groups in a summary incident.
//
// The document alert/opened has a path for each incident that was opened within the period. A
// workspace's summary is a group of its own, whose firings are the capped groups.
#pragma once

#include <optional>
#include <string>

#include "slack/alerts/recorder.h"

namespace slack::alerts {

inline constexpr std::size_t kSummaryGroupsMax = 200;  // Listed on one summary's timeline.

// Whether the limit forbids another incident now.
[[nodiscard]] bool is_storm(FeatureContext& context, const StormLimit& limit);
// Counts a new incident. Returns false if that could not be stored.
[[nodiscard]] bool count_opening(FeatureContext& context, const StormLimit& limit,
                                 const ChannelId& incident);

[[nodiscard]] std::string summary_key(const std::string& workspace);
// Stands for the group in a summary. `start` is that of the group's newest alert.
[[nodiscard]] FiringId summary_entry(const std::string& group, crdt::WallTime start);
// Returns the summary incident that lists the entry or a newer one of its group.
[[nodiscard]] std::optional<ChannelId> summary_listing(const Group& summary, const FiringId& entry);

// Lists a capped group, opening a summary incident if necessary. Returns that incident.
ChannelId add_to_summary(Recorder& summary, const StormLimit& limit, const Report& entry,
                         const Opening& capped);

}  // namespace slack::alerts
