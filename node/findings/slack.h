// Findings about Slack: the clock offset and refused Web API calls.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/findings/finding.h"

namespace node {

[[nodiscard]] Findings check_slack(const nlohmann::json& status);

}  // namespace node
