// Reports each person's hours on call, for example for their pay.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

// Responds with CSV.
void get_on_call_hours(const OnCallRequest& call, const Respond& respond);

}  // namespace slack::paging
