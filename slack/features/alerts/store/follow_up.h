// Makes the incidents agree with an alert's record. Any peer may do this at any time.
#pragma once

#include <optional>
#include <string>

#include "slack/domain/alert/collect.h"

namespace slack::alerts {

// Whether repair_alert() may have anything to do.
[[nodiscard]] bool may_need_repair(const AlertRecord& record, const IncidentLookup& incidents);

// Notes a resolution that arrived apart from its firing, puts an alert that fires on an open
// incident, and removes the text of one whose incident has been purged. Returns the time at which
// to call it again, if any. Fails if that needs data that this peer lacks.
[[nodiscard]] crdt::Result<std::optional<crdt::WallTime>> repair_alert(
    FeatureContext& context, const AlertConfig& config, const std::string& key,
    const IncidentLookup& incidents);

}  // namespace slack::alerts
