// The routes that receive alerts, in each sender's format, and the route that only tries one.
#pragma once

#include <vector>

#include "slack/features/alerts/front/intake_setup.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/work/long_replies.h"

namespace slack::alerts {

[[nodiscard]] std::vector<Route> delivery_routes();

// A large group or list takes several parts. The first part uses `request`.
[[nodiscard]] work::ReplyInParts serve_delivery(IntakeSetup& setup, const RouteRequest& request);

}  // namespace slack::alerts
