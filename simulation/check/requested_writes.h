// EffectsAsked: which fields a command may write, judged by Slack's grammar and nothing else.
#pragma once

#include <string>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

struct RequestedWrite {
  std::string path_end;     // "/status"
  std::string value;        // Empty: any.
  bool is_default = false;  // What a task says of it before anybody does.
};

[[nodiscard]] std::vector<RequestedWrite> requested_writes(const Command& command);

}  // namespace simulation
