// Findings about the signing secret and the cluster secret.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>

#include "node/findings/finding.h"

namespace node {

[[nodiscard]] Findings check_secrets(const nlohmann::json& status);

// Reports stored OAuth tokens that the cluster secret cannot decrypt.
[[nodiscard]] Findings check_token_counts(std::uint64_t readable, std::uint64_t undecryptable);

}  // namespace node
