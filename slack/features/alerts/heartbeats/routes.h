// The routes that receive beats and list the heartbeats.
#pragma once

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

inline constexpr std::string_view kBeatPath = "/api/v1/alerts/heartbeats/{}";
inline constexpr std::string_view kBeatResultPath = "/api/v1/alerts/heartbeats/{}/{}";
inline constexpr std::string_view kOpsgeniePingPath = "/v2/heartbeats/{}/ping";
inline constexpr std::string_view kHeartbeatListPath = "/api/v1/heartbeats";

[[nodiscard]] RouteResponse serve_beat(FeatureContext& context, const RouteRequest& request);
[[nodiscard]] RouteResponse list_heartbeats(FeatureContext& context, const RouteRequest& request);

}  // namespace slack::alerts
