// Finds the firing alerts of one sender, for a resolution whose own key does not lead to them.
#pragma once

#include <string>
#include <vector>

#include "slack/features/alerts/intake.h"

namespace slack::alerts {

// Each function below looks at no more alerts than this.
inline constexpr std::size_t kSenderAlertsMax = 200;

// Call it after each change of a record.
void index_sender_alert(FeatureContext& context, const AlertRecord& record);

// These return the keys of records. The first lists what fires for the sender of `intake`.
[[nodiscard]] std::vector<std::string> firing_alerts_of(const Intake& intake);
// The firing alerts that have an UnmatchedResolution.
[[nodiscard]] std::vector<std::string> alerts_with_unmatched_resolution(FeatureContext& context);

}  // namespace slack::alerts
