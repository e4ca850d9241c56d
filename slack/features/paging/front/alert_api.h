// Lists alerts, and runs commands on one. See docs/reference/http-api.md.
#pragma once

#include "slack/features/paging/front/request.h"
#include "slack/runtime/feature/long_work.h"

namespace slack::paging {

// The result does not refer to the request.
[[nodiscard]] ReplyInParts begin_alert_list(const OnCallRequest& call);
void get_alerts(const OnCallRequest& call, const Respond& respond);
[[nodiscard]] RouteResponse get_alert(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_alert_command(const OnCallRequest& call);

}  // namespace slack::paging
