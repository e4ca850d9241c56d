// The routes that list alerts with their attention.
#pragma once

#include "slack/features/paging/work/alert_watch.h"
#include "slack/runtime/feature/route.h"

namespace slack::paging {

inline constexpr std::string_view kAlertListPath = "/api/v1/alerts";
inline constexpr std::string_view kAlertPath = "/api/v1/alerts/{}";

[[nodiscard]] RouteResponse serve_alerts(AlertWatch& watch, const RouteRequest& request);

}  // namespace slack::paging
