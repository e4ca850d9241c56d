// Sends e-mail through an SMTP server.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider email_provider();

// Writes the notification as an e-mail (RFC 5322).
[[nodiscard]] HttpCall mail_call(const Outgoing& outgoing);

}  // namespace slack::paging
