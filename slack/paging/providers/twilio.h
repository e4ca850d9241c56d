// Texts and calls through Twilio, and the signature of its requests to Muster.
#pragma once

#include "slack/paging/providers/notification.h"
#include "slack/text/form.h"

namespace slack::paging {

// For a contact of the channel kSms or kVoice.
[[nodiscard]] HttpCall twilio_call(const PagingSettings& settings,
                                   const Notification& notification);

// Returns a TwiML document with one verb, such as "Say", or with none if `text` is empty.
[[nodiscard]] std::string twiml(std::string_view verb, std::string_view text);

// `url` is the one that Twilio requested, with its query. Twilio may sign it without the port, or
// with the default port.
[[nodiscard]] bool has_twilio_signature(std::string_view auth_token, const std::string& url,
                                        const Form& form, std::string_view signature);

}  // namespace slack::paging
