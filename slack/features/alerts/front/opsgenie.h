// The routes of Opsgenie's Alert API that are about an existing alert or an earlier request.
#pragma once

#include <string_view>
#include <vector>

#include "slack/features/alerts/formats/event.h"
#include "slack/features/alerts/show/placement.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

inline constexpr std::string_view kOpsgenieCreatePath = "/v2/alerts";
inline constexpr std::string_view kOpsgeniePriorityPath = "/v2/alerts/{}/priority";
inline constexpr std::string_view kOpsgenieRequestPath = "/v2/alerts/requests/";

[[nodiscard]] std::vector<Route> opsgenie_routes(std::size_t body_bytes_max);

// REQUIRES one of those routes that has an alias.
[[nodiscard]] crdt::Result<AlertEvent> read_opsgenie_action(const RouteRequest& request,
                                                            std::string_view charset);

// Reports the stored alert again with the severity of `change`, unless it has ended. Changes
// `intake` as receive_item() does.
[[nodiscard]] crdt::Result<Receipt> receive_opsgenie_priority(Intake& intake,
                                                              const AlertEvent& change);

// Muster has processed a request when it answers it, and gives it the alert's alias as its id.
[[nodiscard]] RouteResponse serve_opsgenie_request_status(const RouteRequest& request);

}  // namespace slack::alerts
