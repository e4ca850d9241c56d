// Takes typed commands about alerts and pages through the API.
#pragma once

#include <string>

#include "slack/features/paging/front/request.h"

namespace slack::paging {

inline constexpr std::size_t kAlertCommandCharsMax = 500;

// Reads {"text": ...}, and returns markup.
[[nodiscard]] crdt::Result<std::string> command_text_in(const RouteRequest& request);
// Returns the settings with the permissions that apply to the caller.
[[nodiscard]] Settings settings_for(FeatureContext& context, const Caller& caller);
[[nodiscard]] crdt::RequestId command_id_in(const OnCallRequest& call);
[[nodiscard]] alerts::AlertRequest request_of(const OnCallScope& call, const Settings& settings,
                                              const crdt::RequestId& id);
// Returns plain text with people's names.
[[nodiscard]] std::string named_reply(FeatureContext& context, const alerts::AlertReply& reply);
[[nodiscard]] RouteResponse reply_response(FeatureContext& context,
                                           const alerts::AlertReply& reply);

// Runs `ack` or another answer on all pages of one person.
[[nodiscard]] RouteResponse post_own_command(const OnCallRequest& call);

}  // namespace slack::paging
