// The findings of `muster doctor` about outgoing webhooks.
#pragma once

#include <string_view>
#include <vector>

#include "node/cli/diagnose/doctor_socket.h"

namespace node::cli {

// `listing` is a peer's response to GET /api/v1/webhooks. Any other text has no findings.
[[nodiscard]] std::vector<Finding> judge_webhooks(std::string_view listing);

}  // namespace node::cli
