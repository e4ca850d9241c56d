// Derives the fields that a command may write, using only the command grammar.
#pragma once

#include <string>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

struct RequestedWrite {
  std::string path_end;     // "/status"
  std::string value;        // Empty allows any value.
  bool is_default = false;  // A task has this value until the field is written.
};

[[nodiscard]] std::vector<RequestedWrite> requested_writes(const Command& command);

}  // namespace simulation
