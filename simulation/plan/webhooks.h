// The webhook endpoints of a run. The other workloads produce their events.
#pragma once

#include <vector>

#include "simulation/plan/options.h"
#include "slack/features/webhooks/settings.h"
#include "slack/runtime/feature/settings.h"

namespace simulation {

// The first endpoint selects all events, and the others only some.
[[nodiscard]] std::vector<slack::WebhookEndpoint> webhook_endpoints(const Options& options);

}  // namespace simulation
