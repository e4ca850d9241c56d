// Runs Slack's commands about alerts, shifts and maintenance. They share the API's functions, so
// that both follow the same rules.
#pragma once

#include "slack/domain/incident/render/reply.h"
#include "slack/features/paging/front/request.h"

namespace slack::paging {

[[nodiscard]] Reply run_pager_command(const OnCallScope& call, const PagerCommand& command,
                                      const crdt::RequestId& id);

}  // namespace slack::paging
