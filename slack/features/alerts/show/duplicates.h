// Repairs what peers did without knowing of each other. Both functions write nothing if there is
// nothing to repair, so any peer may run them at any time.
#pragma once

#include <string>

#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/runtime/feature/context.h"

namespace slack::alerts {

// Merges duplicate episodes, copies resolutions between episodes, and raises severities. Returns
// false if that needs data that this peer lacks.
[[nodiscard]] bool reconcile_group(FeatureContext& context, const Settings& settings,
                                   const std::string& key);

// Copies later changes of a merged incident, points its channel at the remaining incident, and
// extends a `forget` to the incidents that were merged into this one.
void follow_merges(FeatureContext& context, const ChannelId& id);

}  // namespace slack::alerts
