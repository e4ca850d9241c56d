// Checks whether anyone would learn of Muster's own trouble.
#pragma once

#include "slack/features/alerts/front/intake_setup.h"
#include "slack/features/alerts/self/causes.h"
#include "slack/features/alerts/self/uptime.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/hooks/finding.h"

namespace slack::alerts {

inline constexpr const char* kSelfWarningsPath = "/api/v1/self-alerts/warnings";

[[nodiscard]] Finding outage_finding(FeatureContext& context, const Downtime& outage);
[[nodiscard]] RouteResponse serve_self_warnings(IntakeSetup& setup, Withheld withheld,
                                                const std::string& heartbeat_error);

}  // namespace slack::alerts
