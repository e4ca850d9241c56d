// What the simulator has observed of the nodes' processes, for the checkers and the report.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>

#include "node/core/effects.h"
#include "simulation/plan/plan.h"

namespace simulation {

struct Observations {
  static constexpr std::size_t kNoticesMax = 40;  // About a screenful in a failure report.

  // Records a log line of `node`, and updates the fields that depend on log lines.
  void add_notice(Time at, NodeIndex node, const node::Notice& notice);

  std::size_t queue_max = 0;  // The longest event queue of any driver.
  std::uint64_t batches = 0;
  std::uint64_t replicas = 0;  // How many Replicas have been built. Each draws a replica id.
  // When a running node last replaced its Replica because it suspected a VM rollback. That closes
  // its links.
  std::optional<Time> rebuilt_at;
  std::deque<std::string> notices;  // The latest log lines above debug level, oldest first.

  // The latest report of two states under one version vector, or empty.
  std::string divergence_notice;
  // The latest report of a restored memory snapshot, or empty.
  std::string rollback_notice;
  // The name of a node that keeps asking to be woken for the same past deadline, or empty.
  std::string spinning_node;
  // The nodes that have reported a corrupt record that no peer could repair.
  std::set<NodeIndex> lost_record;
};

}  // namespace simulation
