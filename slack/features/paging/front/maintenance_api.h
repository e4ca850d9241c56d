// The routes that list, add and end maintenance windows.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

[[nodiscard]] RouteResponse get_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse preview_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse delete_maintenance(const OnCallRequest& call);

}  // namespace slack::paging
