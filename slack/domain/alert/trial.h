// Works out whom an alert of a service on trial would page.
#pragma once

#include <optional>

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"

namespace slack::alerts {

// Assumes that the alert fires now and that nobody answers. Returns nothing unless its service is
// on trial.
[[nodiscard]] std::optional<TrialResult> try_alert(FeatureContext& context,
                                                   const AlertConfig& config,
                                                   const Routing& routing, const Labels& labels);

}  // namespace slack::alerts
