// The HTTP routes of the paging feature.
#pragma once

#include <memory>
#include <vector>

#include "slack/runtime/feature/route.h"

namespace slack::paging {

struct PagingParts;

// `parts` must outlive the routes, and may be empty until a handler runs.
[[nodiscard]] std::vector<Route> paging_routes(const std::unique_ptr<PagingParts>& parts);

}  // namespace slack::paging
