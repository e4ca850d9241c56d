// Answers the anonymous requests on the status listener.
#pragma once

#include "slack/features/status/site/site.h"
#include "slack/runtime/feature/route.h"

namespace slack::status_page {

// It takes every path.
[[nodiscard]] Route public_route();

[[nodiscard]] RouteResponse serve_public(Site& site, const RouteRequest& request);

}  // namespace slack::status_page
