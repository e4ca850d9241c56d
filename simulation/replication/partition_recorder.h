// Finds the partitions of a run by watching the network, and records them in a Diagram.
//
// A partition ends whenever links between members are restored, even if others stay cut. The
// recorder then compares the stores, and waits until each peer has what the others held at that
// moment. Later changes do not prolong that wait.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/diagram.h"
#include "simulation/replication/peer_differences.h"

namespace simulation {

class PartitionRecorder {
 public:
  PartitionRecorder(Diagram& diagram, Cluster& cluster) : diagram_(diagram), cluster_(cluster) {}

  // `written` are the nodes whose stores may have changed since the last call.
  void poll(Time now, const std::vector<NodeIndex>& written);
  // Records the partition that is still in force, if there is one.
  void finish(Time now);

 private:
  using Lacking = std::map<NodeIndex, UnsharedData>;

  void watch_links(Time now);
  void record(Time began, Time now, DiagramPartition::Ending ending);
  void note_obstacles(DiagramPartition& partition);

  Diagram& diagram_;
  Cluster& cluster_;
  std::vector<NodeIndex> members_;
  std::map<std::pair<NodeIndex, NodeIndex>, Time> cut_;  // Since when each direction is blocked.
  Time cut_since_{};                                     // When cut_ last changed.
  std::map<std::size_t, Lacking> converging_;            // By index in Diagram::partitions.
};

}  // namespace simulation
