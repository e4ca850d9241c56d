// Findings about peers that take no traffic: this peer's state, and drained peers.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/findings/finding.h"

namespace node {

// The /readyz reasons "read-only" and "damaged" are left to check_storage(), and "clock" to
// check_slack().
[[nodiscard]] Findings check_readiness(const nlohmann::json& status);

}  // namespace node
