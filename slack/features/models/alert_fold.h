// Folds one alert's history into its share of the read models that have selected its events.
#pragma once

#include <string>

#include "slack/features/models/incident_fold.h"

namespace slack::models {

[[nodiscard]] bool reads_alerts(const Catalog& catalog);

// `key` is that of the history, and takes the place of an incident's name in the rows.
[[nodiscard]] crdt::Result<Work> fold_alert(FeatureContext& context, const Catalog& catalog,
                                            const ReplayState& state, const std::string& key);

// An incident decides who may see its alerts, so they are folded again after it.
void queue_alerts_of(const crdt::LocalRows& rows, const ChannelId& incident);

}  // namespace slack::models
