// The answer to GET /api/v1/webhooks.
#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/route.h"

namespace slack::webhooks {

// Lists this peer's endpoints, and those that another peer has reported lately. `waiting` returns
// the size of the outbox of one of this peer's.
[[nodiscard]] RouteResponse list_endpoints(
    FeatureContext& context, const std::function<std::size_t(const std::string& name)>& waiting);

}  // namespace slack::webhooks
