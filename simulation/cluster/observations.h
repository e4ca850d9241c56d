// What the simulator has observed of the nodes' processes, for the checkers and the report.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/core/effects.h"
#include "simulation/plan/plan.h"

namespace simulation {

struct Observations {
  static constexpr std::size_t kNoticesMax = 40;  // About a screenful in a failure report.

  // Records a log line of `node`, and updates the fields that depend on log lines.
  void add_notice(Time at, NodeIndex node, const node::LogLine& notice);

  std::size_t queue_max = 0;  // The longest event queue of any driver.
  std::uint64_t batches = 0;
  std::uint64_t processes = 0;  // How many have been started.
  std::uint64_t replicas = 0;   // How many Replicas have been built. Each draws a replica id.
  // Each time that a running node replaced its Replica, which closes its links. Oldest first.
  std::vector<std::pair<NodeIndex, Time>> rebuilds;
  std::deque<std::string> notices;  // The latest log lines above debug level, oldest first.

  // The log lines with the code kDiverged or kVmRollback, oldest first.
  std::vector<std::pair<NodeIndex, node::LogLine>> alarms;
  // The name of a node that keeps asking to be woken for the same past deadline, or empty.
  std::string spinning_node;
  // The nodes that have reported a corrupt record that no peer could repair.
  std::set<NodeIndex> lost_record;
};

}  // namespace simulation
