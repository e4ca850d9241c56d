// The API's routes that read, export and write an incident's postmortem.
#pragma once

#include "slack/features/api/call.h"

namespace slack::api {

[[nodiscard]] RouteResponse get_postmortem(const ApiRequest& call);
[[nodiscard]] RouteResponse patch_postmortem(const ApiRequest& call);

}  // namespace slack::api
