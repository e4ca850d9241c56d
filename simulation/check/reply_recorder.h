// Records a plan's commands and their replies in a Diagram. Without one, these do nothing.
#pragma once

#include <string>

#include "node/core/effects.h"
#include "simulation/plan/plan.h"

namespace simulation {

class Diagram;

// `typed` is what the person did. Only the first delivery of a command counts.
void record_delivery(Diagram* diagram, const Command& command, std::string typed, NodeIndex node);
void record_reply(Diagram* diagram, const Command& command, Time now, NodeIndex node,
                  const node::HttpReply& reply);

}  // namespace simulation
