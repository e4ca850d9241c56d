// The times that peers can take for the present.
#pragma once

#include "simulation/cluster/machine.h"

namespace simulation {

struct ClockRange {
  crdt::WallTime low;
  crdt::WallTime high;
};

// A peer uses its own clock, or that of a majority if it knows that they differ. The range has
// both.
[[nodiscard]] ClockRange clock_range_of(Machines& machines, NodeIndex peer, Time now);
// Returns by how much the clocks of two peers differ at most.
[[nodiscard]] Duration clock_spread(Machines& machines, Time now);

}  // namespace simulation
