// Records a cluster's stores, clocks, partitions and final boards in a Diagram. Call poll() after
// every step, and after cutting or restoring links between steps.
//
// It reads a store only after a write, and then only the documents that the new log rows name. It
// changes nothing, so a recorded run has the same trace.
#pragma once

#include <set>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/diagram.h"
#include "simulation/replication/partition_recorder.h"

namespace simulation {

class DiagramRecorder {
 public:
  static constexpr Duration kSampleEvery = 100ms;  // For clocks and digests.

  DiagramRecorder(Diagram& diagram, Cluster& cluster);

  void poll(Time now);
  // Reads every store in full, to find changes that bypassed the log, and Slack's messages.
  void finish(Time now);

 private:
  // A node's state at the last poll. If it differs now, the store may have changed.
  struct Seen {
    std::uint64_t writes = 0;
    std::uint64_t store_generation = 0;
    bool running = false;
    std::uint64_t head = 0;  // The last log row read.
  };

  [[nodiscard]] node::Store* store_of(NodeIndex node);  // Null if the store cannot be opened.
  void read(Time now, NodeIndex node, bool all);
  void compare(Time now, NodeIndex node, const Diagram::Fields& fields,
               const std::set<std::string>& documents, bool after_restart);
  void sample(Time now);
  void read_slack();
  void draw_stored_boards();

  Diagram& diagram_;
  Cluster& cluster_;
  Machines& machines_;
  PartitionRecorder partitions_;
  std::vector<Seen> seen_;
  Time next_sample_{};
};

}  // namespace simulation
