// Runs Slack's commands about alerts, shifts and maintenance. They use the API's handlers, so that
// both follow the same rules.
#pragma once

#include <functional>

#include "slack/domain/alert/own_pages.h"
#include "slack/domain/incident/render/reply.h"
#include "slack/features/paging/front/request.h"
#include "slack/features/paging/scope.h"
#include "slack/runtime/feature/route.h"

namespace slack::paging {

using ServeRoute = std::function<RouteResponse(const OnCallHandler&, const RouteRequest&)>;

[[nodiscard]] Reply run_pager_command(FeatureContext& context,
                                      const alerts::PageDirectory& directory,
                                      const ServeRoute& serve, const Caller& caller,
                                      const PagerCommand& command, const crdt::RequestId& id);

}  // namespace slack::paging
