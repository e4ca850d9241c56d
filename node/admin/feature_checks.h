// Runs the features' health checks one after the other, in parts. The routes that they read may
// answer in parts too.
#pragma once

#include <functional>

#include "node/admin/api.h"
#include "node/findings/finding.h"

namespace node {

// The last part calls `done` with what `caller` may see.
[[nodiscard]] AdminWork check_features(slack::Caller caller,
                                       std::function<void(AdminContext&, const Findings&)> done);

}  // namespace node
