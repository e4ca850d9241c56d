// The routes of Opsgenie's Alert API that are about an existing alert or an earlier request.
#pragma once

#include <string_view>
#include <vector>

#include "slack/features/alerts/formats/event.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

inline constexpr std::string_view kOpsgenieCreatePath = "/v2/alerts";
inline constexpr std::string_view kOpsgenieRequestPath = "/v2/alerts/requests/";

[[nodiscard]] std::vector<Route> opsgenie_routes(std::size_t body_bytes_max);

// REQUIRES one of those routes that has an alias.
[[nodiscard]] crdt::Result<AlertEvent> read_opsgenie_action(const RouteRequest& request);

// Muster has processed a request when it answers it, and gives it the alert's alias as its id.
[[nodiscard]] RouteResponse serve_opsgenie_request_status(const RouteRequest& request);

}  // namespace slack::alerts
