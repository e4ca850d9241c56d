// Texts and calls through Twilio.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider sms_provider();
[[nodiscard]] Provider voice_provider();

}  // namespace slack::paging
