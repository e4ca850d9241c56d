// The answers and reports that Twilio posts to Muster.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/base/text/form.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/scope.h"

namespace slack::paging {

inline constexpr std::string_view kTwilioSection = "twilio";
inline constexpr std::string_view kKeyPressPath = "/paging/twilio/call";
inline constexpr std::string_view kDeliveryReportPath = "/paging/twilio/status";

// Returns the script of a call. Unless `action` is empty, it asks for a key and posts that there.
[[nodiscard]] std::string twiml_to_say(std::string_view speech, std::string_view action);

[[nodiscard]] std::vector<Route> text_routes(const Provider::Bind& bind);
[[nodiscard]] std::vector<Route> call_routes(const Provider::Bind& bind);

// `url` is the one that Twilio requested, with its query. Twilio may sign it without the port, or
// with the default port.
[[nodiscard]] bool has_twilio_signature(std::string_view auth_token, const std::string& url,
                                        const Form& form, std::string_view signature);

}  // namespace slack::paging
