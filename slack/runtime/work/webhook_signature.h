// Secrets and signatures as the Standard Webhooks specification defines them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace slack::work {

// Decodes "whsec_" and the base64 of 24 to 64 bytes. The error does not quote the text.
[[nodiscard]] crdt::Result<std::string> decode_secret(std::string_view text);

// Returns the value of the webhook-signature header: one signature for each decoded secret.
[[nodiscard]] std::string signature_header(const std::vector<std::string>& secrets,
                                           std::string_view id, std::int64_t unix_seconds,
                                           std::string_view body);

}  // namespace slack::work
