// Findings about the purge of expired records.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/findings/finding.h"

namespace node {

[[nodiscard]] Findings check_retention(const nlohmann::json& status);

}  // namespace node
