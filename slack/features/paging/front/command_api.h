// Takes typed commands about alerts and pages through the API.
#pragma once

#include <string>

#include "slack/features/paging/front/request.h"

namespace slack::paging {

// Reads {"text": ...}, and returns markup.
[[nodiscard]] crdt::Result<std::string> command_text_in(const RouteRequest& request);
// Returns the settings with the permissions that apply to the caller.
[[nodiscard]] Settings settings_for(FeatureContext& context, const Caller& caller);
[[nodiscard]] alerts::AlertRequest request_of(const OnCallRequest& call, const Settings& settings);
[[nodiscard]] RouteResponse reply_response(FeatureContext& context,
                                           const alerts::AlertReply& reply);

// Runs `ack` or another answer on all pages of one person.
[[nodiscard]] RouteResponse post_own_command(const OnCallRequest& call);

}  // namespace slack::paging
