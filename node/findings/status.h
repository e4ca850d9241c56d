// Derives findings from a running peer's status. Checks that need files or the network are in
// node/cli/diagnose.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "node/findings/finding.h"

namespace node {

// `status` is the response to GET /status, from this or another version. `software` is the version
// of the calling program. Unlinked peers are left to the caller, which may be able to probe them.
[[nodiscard]] Findings check_status(const nlohmann::json& status, const std::string& software);

}  // namespace node
