// The routes that receive beats and list the heartbeats.
#pragma once

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

inline constexpr std::string_view kHeartbeatListPath = "/api/v1/heartbeats";

[[nodiscard]] RouteResponse serve_beat(FeatureContext& context, const RouteRequest& request);
[[nodiscard]] RouteResponse serve_opsgenie_ping(FeatureContext& context,
                                                const RouteRequest& request);
[[nodiscard]] RouteResponse list_heartbeats(FeatureContext& context, const RouteRequest& request);

}  // namespace slack::alerts
