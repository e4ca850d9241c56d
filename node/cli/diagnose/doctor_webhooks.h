// The findings of `muster doctor` about outgoing webhooks.
#pragma once

#include <string_view>

#include "node/findings/finding.h"

namespace node::cli {

// `listing` is a peer's response to GET /api/v1/webhooks. Any other text has no findings.
[[nodiscard]] Findings check_webhooks(std::string_view listing);

}  // namespace node::cli
