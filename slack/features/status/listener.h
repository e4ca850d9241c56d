// Answers the anonymous requests on the status listener.
#pragma once

#include "slack/features/status/site/site.h"
#include "slack/runtime/feature/route.h"

namespace slack::status_page {

// The one on the status listener takes every path.
[[nodiscard]] std::vector<Route> site_routes(const std::function<Site&()>& site);

// The admin listener serves the page too, if the page's `url` has this path. That needs no restart.
inline constexpr std::string_view kConsoleSitePath = "/ui/status";
[[nodiscard]] bool is_served_here(const AppSettings& settings, std::string_view page_url);

}  // namespace slack::status_page
