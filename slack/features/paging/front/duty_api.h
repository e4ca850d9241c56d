// The API for a person's duties, absences and time zone. See docs/openapi.yaml.
#pragma once

#include <string>

#include "slack/domain/oncall/duties.h"
#include "slack/features/paging/front/request.h"

namespace slack::paging {

// Returns the user's duties in the part of the absence that is still to come.
[[nodiscard]] Duties duties_during(OnCallSetup& setup, const std::string& user,
                                   const Absence& absence);

[[nodiscard]] RouteResponse get_own_shifts(const OnCallRequest& call);
[[nodiscard]] RouteResponse get_duties(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_absence(const OnCallRequest& call);
[[nodiscard]] RouteResponse delete_absence(const OnCallRequest& call);
[[nodiscard]] RouteResponse put_zone(const OnCallRequest& call);

}  // namespace slack::paging
