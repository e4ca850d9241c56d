// Lists alerts, and runs commands on one. See docs/reference/http-api.md.
#pragma once

#include "slack/features/paging/front/request.h"
#include "slack/runtime/work/long_replies.h"

namespace slack::paging {

// The result does not refer to the request.
[[nodiscard]] work::ReplyInParts begin_alert_list(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_alert(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_alert_command(const OnCallRequest& call);

}  // namespace slack::paging
