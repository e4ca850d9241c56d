// Findings about the other peers: identity, versions, lag and links.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "node/findings/finding.h"

namespace node {

// `software` is the version of the calling program.
[[nodiscard]] Findings check_peers(const nlohmann::json& status, const std::string& software);

// Reports that `unreachable` of the `others` peers have no link. Empty if `unreachable` is 0.
[[nodiscard]] Findings check_reach(std::size_t unreachable, std::size_t others);

}  // namespace node
