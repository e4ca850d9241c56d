// Finds the firing alerts of one sender, for a resolution whose own key does not lead to them.
#pragma once

#include <string>
#include <vector>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/intake.h"

namespace slack::alerts {

// Each function below looks at no more alerts than this.
inline constexpr std::size_t kSenderAlertsMax = 200;

// Call it after each change of a record.
void index_sender_alert(FeatureContext& context, const AlertRecord& record);

// These return the keys of records. The first lists what fires for the sender of `intake`.
[[nodiscard]] std::vector<std::string> firing_alerts_of(const Intake& intake);
// The event's own alerts that fire under the key of an earlier release.
[[nodiscard]] std::vector<std::string> former_alerts_of(const Intake& intake,
                                                        const AlertEvent& event);
// The firing alerts that have an UnmatchedResolution.
[[nodiscard]] std::vector<std::string> alerts_with_unmatched_resolution(FeatureContext& context);

// Release 0.5.0 gave some different failures one key. Takes the record under the event's former
// key, and returns whether it is known to be about another failure.
[[nodiscard]] bool is_other_failure(const Intake& intake, const AlertRecord& record,
                                    const AlertEvent& event);

// One sender can mail the same subject to several services. This ends the key in each.
[[nodiscard]] std::string service_suffix(const Intake& intake);

}  // namespace slack::alerts
