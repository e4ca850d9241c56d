// The scenarios of --pairs: from a starting state, one command on each side of a partition.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace simulation {

struct CommandPair {
  std::string name;  // "tasks, unnoticed: /ir done 2 | /ir reopen 2"
  std::string scenario;
};

// Returns the pairs whose names contain `filter`. With a `sample`, `seed` selects that many.
[[nodiscard]] std::vector<CommandPair> command_pairs(std::string_view filter = "",
                                                     std::size_t sample = 0,
                                                     std::uint64_t seed = 1);

}  // namespace simulation
