#include "simulation/paging/clocks.h"

#include <algorithm>

namespace simulation {
namespace {

std::vector<crdt::WallTime> sorted_wall_clocks(Machines& machines, Time now) {
  std::vector<crdt::WallTime> clocks(machines.size());
  for (NodeIndex peer = 0; peer < clocks.size(); ++peer) {
    clocks[peer] = machines[peer].clock().at(now).wall;
  }
  std::ranges::sort(clocks);
  return clocks;
}

}  // namespace

ClockRange clock_range_of(Machines& machines, NodeIndex peer, Time now) {
  const std::vector<crdt::WallTime> clocks = sorted_wall_clocks(machines, now);
  const crdt::WallTime own = machines[peer].clock().at(now).wall;
  return {std::min(own, clocks[clocks.size() / 2]), std::max(own, clocks[(clocks.size() - 1) / 2])};
}

Duration clock_spread(Machines& machines, Time now) {
  const std::vector<crdt::WallTime> clocks = sorted_wall_clocks(machines, now);
  return std::chrono::ceil<Duration>(clocks.back() - clocks.front());
}

}  // namespace simulation
