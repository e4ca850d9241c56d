// Sends an operator's request with a random write concern.
#pragma once

#include <functional>
#include <vector>

#include "simulation/operators/step_context.h"

namespace simulation {

// `holders` are the peers that the answer reports as durable. It omits the asked peer if that has
// lost its disk since, and others that lost theirs recently.
using OnDurable =
    std::function<void(const AdminClient::Response& answer, const std::vector<NodeIndex>& holders)>;

void ask_and_wait(const StepContext& run, std::size_t step, NodeIndex peer,
                  AdminClient::Question question, const OnDurable& then);

}  // namespace simulation
