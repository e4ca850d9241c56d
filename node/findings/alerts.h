// Findings about alerts and incidents that have not reached people.
#pragma once

#include <nlohmann/json.hpp>

#include "node/findings/finding.h"

namespace node {

[[nodiscard]] Findings check_alerts(const nlohmann::json& status);

}  // namespace node
