// Signs users out of the console when Slack deactivates them or makes them guests.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "slack/workspace/feature/slack_services.h"

namespace slack {

// Takes a user object. Returns false if a revocation was needed and could not be stored.
[[nodiscard]] bool end_sign_ins_of_leaver(FeatureContext& context, const nlohmann::json& user);

}  // namespace slack
