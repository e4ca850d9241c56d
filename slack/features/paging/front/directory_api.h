// Lists the people, teams, schedules, policies and services in one response. See docs/openapi.yaml.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

void get_directory(const OnCallRequest& call, const Respond& respond);

}  // namespace slack::paging
