// The incident feature: takes every request about incidents. See docs/incident-design.md.
#pragma once

#include <memory>

#include "slack/feature/feature.h"

namespace slack::incident {

// Adds the incident, board and notice features.
void add_features(Features& features);

// The incident feature alone, as on a peer that cannot call Slack.
[[nodiscard]] std::unique_ptr<Feature> make_feature();

}  // namespace slack::incident
