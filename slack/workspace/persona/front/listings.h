// The admin API's paged views of onboarded users. See docs/reference/http-api.md.
#pragma once

#include <string>

#include "slack/runtime/feature/route.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::persona {

struct Selection {
  std::string team;   // Empty selects all.
  std::string user;   // Empty selects all.
  std::string after;  // The "next" of the previous page.
};

[[nodiscard]] RouteResponse list_users(FeatureContext& context, const Selection& selection);
// Returns users.json. REQUIRES a team.
[[nodiscard]] RouteResponse export_users(FeatureContext& context, const Selection& selection,
                                         bool prefer_stored);

}  // namespace slack::persona
