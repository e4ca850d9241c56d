// A month of alerts and incidents for the demo. A replica lives through it in virtual time, so
// every history and figure comes from the production code.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <stop_token>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"

namespace node::cli {

// A file for `muster apply` that adds teams to sample_settings(), and shortens the wait for Ann.
[[nodiscard]] nlohmann::json sample_teams();

// Returns the body for POST /import, without any settings.
[[nodiscard]] crdt::Result<nlohmann::json> sample_month(crdt::WallTime end,
                                                        const std::stop_token& stop);

}  // namespace node::cli
