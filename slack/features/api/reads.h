// The API's routes that read one incident, the settings or the known people.
#pragma once

#include "slack/features/api/call.h"

namespace slack::api {

[[nodiscard]] RouteResponse get_incident(const ApiRequest& call);
[[nodiscard]] RouteResponse get_tasks(const ApiRequest& call);
[[nodiscard]] RouteResponse get_timeline(const ApiRequest& call);
[[nodiscard]] RouteResponse get_settings(const ApiRequest& call);
[[nodiscard]] RouteResponse get_people(const ApiRequest& call);

}  // namespace slack::api
