// Keeps out the Slack users who have left, and signs out those who have become guests.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>

#include "slack/workspace/feature/outcome.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/inbound/request.h"

namespace slack {

// Takes a user object. Returns false if a revocation was needed and could not be stored.
[[nodiscard]] bool end_sign_ins_of_leaver(FeatureContext& context, const nlohmann::json& user);

// Returns the refusal if the request asks for something on behalf of a user who has left. No
// feature may then see it. Events that only report a fact, such as leaving a channel, always pass.
[[nodiscard]] std::optional<Outcome> refuse_leaver(FeatureContext& context, const Request& request);

}  // namespace slack
