// The API's route that runs what a user could type after `/ir`.
#pragma once

#include "slack/api/call.h"

namespace slack::incident {

[[nodiscard]] RouteResponse post_command(const ApiRequest& call);

}  // namespace slack::incident
