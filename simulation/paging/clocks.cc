#include "simulation/paging/clocks.h"

#include <algorithm>

namespace simulation {
namespace {

std::vector<crdt::WallTime> sorted_wall_clocks(Cluster& cluster, Time now) {
  std::vector<crdt::WallTime> clocks(cluster.size());
  for (NodeIndex peer = 0; peer < clocks.size(); ++peer) {
    clocks[peer] = cluster.clock(peer).at(now).wall;
  }
  std::ranges::sort(clocks);
  return clocks;
}

}  // namespace

ClockRange clock_range_of(Cluster& cluster, NodeIndex peer, Time now) {
  const std::vector<crdt::WallTime> clocks = sorted_wall_clocks(cluster, now);
  const crdt::WallTime own = cluster.clock(peer).at(now).wall;
  return {std::min(own, clocks[clocks.size() / 2]), std::max(own, clocks[(clocks.size() - 1) / 2])};
}

Duration clock_spread(Cluster& cluster, Time now) {
  const std::vector<crdt::WallTime> clocks = sorted_wall_clocks(cluster, now);
  return std::chrono::ceil<Duration>(clocks.back() - clocks.front());
}

}  // namespace simulation
