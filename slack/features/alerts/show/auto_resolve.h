// An incident that a service's alerts have opened follows them until a person works on it. It is
// resolved when they have all ended, and reopened if one soon fires again.
#pragma once

#include <string>

#include "slack/domain/alert/index.h"
#include "slack/features/alerts/show/timeline_writer.h"

namespace slack::alerts {

// The first returns false if the store failed.
[[nodiscard]] bool resolve_after_recovery(FeatureContext& context, const Settings& settings,
                                          const AlertIndex& index, const std::string& group_key);
// Does nothing if the group has an open incident.
void reopen_after_recovery(TimelineWriter& writer);

}  // namespace slack::alerts
