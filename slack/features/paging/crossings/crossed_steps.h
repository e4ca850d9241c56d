// Finds unanswered pages whose last step began on a peer that lacked an override.
#pragma once

#include <vector>

#include "slack/features/paging/crossings/crossing.h"

namespace slack::paging {

[[nodiscard]] std::vector<Crossing> crossed_steps(FeatureContext& context, const Home& home);

}  // namespace slack::paging
