// The routes that receive alerts, in each sender's format, and the route that only tries one.
#pragma once

#include <string_view>
#include <vector>

#include "slack/features/alerts/front/intake_setup.h"
#include "slack/runtime/feature/long_work.h"
#include "slack/runtime/feature/route.h"

namespace slack::alerts {

inline constexpr std::string_view kDeliveryHeaders[] = {"Content-Type"};

// A large group or list takes several parts. The first part uses the request.
using BeginDelivery = std::function<ReplyInParts(IntakeSetup&, const RouteRequest&)>;

[[nodiscard]] std::vector<Route> delivery_routes(
    const std::function<RouteHandler(const BeginDelivery&)>& handler_for);

}  // namespace slack::alerts
