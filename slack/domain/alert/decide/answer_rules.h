// Which answer counts for an alert, and for how long it keeps the alert silent.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/alert/decide/alert_case.h"

namespace slack::alerts {

// Returns the answer that counts for this policy, or nullptr. That is the latest one that covers
// the alert, or the one that has replaced it at a lower severity. It may have ended. With
// `takes_former`, the answers to a policy that the alert no longer has count too.
[[nodiscard]] const RecordedAnswer* answer_for(const AlertRecord& record, const Routing& routing,
                                               const Settings& settings, const std::string& policy,
                                               bool takes_former);

// Returns RecordedAnswer::policies for an answer to all that the alert pages now.
[[nodiscard]] std::vector<std::string> answered_policies(const Routing& routing);

// Silences the alert and returns true, unless the answer has ended or asks for a page.
[[nodiscard]] bool silence_by_answer(AlertCase& alert, const RecordedAnswer& answer,
                                     const std::string& policy);

}  // namespace slack::alerts
