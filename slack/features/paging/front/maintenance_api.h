// The routes that list, add and end maintenance windows.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

// post_maintenance() serves it too, and then stores nothing.
inline constexpr std::string_view kWindowPreviewPath = "/api/v1/maintenance/preview";

[[nodiscard]] RouteResponse get_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_maintenance(const OnCallRequest& call);
[[nodiscard]] RouteResponse delete_maintenance(const OnCallRequest& call);

}  // namespace slack::paging
