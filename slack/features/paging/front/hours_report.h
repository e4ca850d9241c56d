// Reports each person's hours on call, for example for their pay.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

// Returns CSV.
[[nodiscard]] RouteResponse get_on_call_hours(const OnCallRequest& call);

}  // namespace slack::paging
