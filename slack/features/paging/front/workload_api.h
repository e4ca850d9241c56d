// The on-call report, as JSON or CSV. See docs/guides/reports.md.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

// `format` applies unless the query has one.
void get_on_call_report(std::string_view format, const OnCallRequest& call, const Respond& respond);

}  // namespace slack::paging
