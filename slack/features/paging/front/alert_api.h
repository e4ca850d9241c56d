// Lists alerts, and runs commands on one. See docs/reference/http-api.md.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

inline constexpr std::string_view kAlertListPath = "/api/v1/alerts";
inline constexpr std::string_view kAlertPath = "/api/v1/alerts/{}";
inline constexpr std::string_view kAlertCommandsPath = "/api/v1/alerts/{}/commands";

[[nodiscard]] RouteResponse serve_alerts(const OnCallRequest& call);

}  // namespace slack::paging
