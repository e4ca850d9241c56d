// Keeps resolutions whose firing this peer has not seen. The firing may be on the other side of a
// partition, or its delivery may still be retried. Senders do not repeat a resolution.
//
// The document alert/unmatched has the end time at "<group>/<firing>".
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/features/alerts/recorder.h"

namespace slack::alerts {

inline constexpr std::string_view kUnmatchedKey = "alert/unmatched";
inline constexpr std::size_t kUnmatchedMax = 500;  // Beyond this, the oldest are dropped.

// Returns false if they could not be stored.
[[nodiscard]] bool keep_unmatched(FeatureContext& context, const std::string& group,
                                  const std::vector<Ending>& endings);

// Notes the kept resolutions of the recorder's group on its timelines.
void apply_unmatched(FeatureContext& context, Recorder& recorder);

// Returns the keys of the groups that have kept resolutions.
[[nodiscard]] std::set<std::string> groups_with_unmatched(FeatureContext& context);

}  // namespace slack::alerts
