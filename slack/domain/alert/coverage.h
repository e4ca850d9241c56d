// Follows each route of an alert from its rule to a policy with people.
// slack/domain/oncall/review.h goes on from there to their contacts. `muster apply`, `muster
// doctor`, the dry run and the console all show these findings.
#pragma once

#include <string>
#include <vector>

#include "slack/domain/alert/model/routing.h"
#include "slack/domain/oncall/setup.h"

namespace slack::alerts {

// Returns the labels of the alert that the heartbeat raises when it stops.
[[nodiscard]] Labels labels_of_heartbeat(const std::string& name, const nlohmann::json& heartbeat);

// The steps append to `findings`. The arguments must outlive them.
// `has_unrouted_alert` says whether an alert with Routing::lacks_route() is firing.
void review_routes(work::Steps& steps, const AlertConfig& config, oncall::OnCallSetup& setup,
                   bool has_unrouted_alert, Findings& findings);

// Returns a plain sentence for each reason why an alert would wake nobody now.
[[nodiscard]] std::vector<std::string> review_alert(const AlertConfig& config,
                                                    const Routing& routing,
                                                    oncall::OnCallSetup& setup);

}  // namespace slack::alerts
