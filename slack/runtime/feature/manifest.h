// A feature's description of itself. The replica reads it once, at startup.
#pragma once

#include <cstdint>
#include <limits>
#include <string_view>
#include <vector>

#include "slack/runtime/hooks/hooks.h"

namespace slack {

struct CounterInfo {
  std::string_view name;  // Exported as muster_<name>_total.
  std::string_view help;
};

// All views must refer to static strings.
struct Manifest {
  std::string_view name;  // Announced to peers and stored with the log cursor. Never rename it.
  std::uint16_t version = 1;

  // How many of the newest log rows to report if the store has no cursor for this feature.
  std::uint64_t initial_rows = std::numeric_limits<std::uint64_t>::max();

  std::vector<CounterInfo> counters{};

  // Unset for a feature that has no background work and no versions to tell apart.
  bool is_announced = true;

  Hooks hooks{};
};

}  // namespace slack
