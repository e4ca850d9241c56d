// The routes under /api/v1/status, through which people and programs publish.
#pragma once

#include <string_view>
#include <vector>

#include "slack/features/status/copy.h"
#include "slack/runtime/feature/route.h"

namespace slack::status_page {

inline constexpr std::string_view kStatusOverviewPath = "/api/v1/status";
inline constexpr std::string_view kStatusFilesPath = "/api/v1/status/files";

struct StatusCall {
  FeatureContext& context;
  const RouteRequest& request;
  Site& site;
  const SiteCopy& copy;
};

[[nodiscard]] std::vector<Route> admin_routes(
    const std::function<StatusCall(const RouteRequest&)>& call_for);

}  // namespace slack::status_page
