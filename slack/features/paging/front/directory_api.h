// Lists the people, teams, schedules, policies and services in one response. See docs/openapi.yaml.
#pragma once

#include "slack/features/paging/front/request.h"

namespace slack::paging {

[[nodiscard]] RouteResponse get_directory(const OnCallRequest& call);

}  // namespace slack::paging
