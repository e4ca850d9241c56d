// Texts and calls through Twilio, and the answers and reports that it posts to Muster.
#pragma once

#include "slack/base/text/form.h"
#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider sms_provider();
[[nodiscard]] Provider voice_provider();

// `url` is the one that Twilio requested, with its query. Twilio may sign it without the port, or
// with the default port.
[[nodiscard]] bool has_twilio_signature(std::string_view auth_token, const std::string& url,
                                        const Form& form, std::string_view signature);

}  // namespace slack::paging
