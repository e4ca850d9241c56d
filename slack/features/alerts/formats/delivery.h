// Reads the bytes of a request or of a mailbox's message.
#pragma once

#include <string_view>

#include "slack/features/alerts/formats/sources.h"

namespace slack::alerts {

// As Sources::read(), with the `charset` that the sender has stated. An alert with other bytes
// gets kOtherBytesLabel.
[[nodiscard]] SentBody read_sent_bytes(const Sources& sources, std::string_view source,
                                       std::string_view bytes, std::string_view charset = {});

}  // namespace slack::alerts
