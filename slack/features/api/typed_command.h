// The API's route that runs what a user could type after `/ir`.
#pragma once

#include "slack/features/api/call.h"

namespace slack::api {

[[nodiscard]] RouteResponse post_command(const ApiRequest& call);

}  // namespace slack::api
