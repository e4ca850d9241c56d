// Runs one test in virtual time, as `maelstrom test` does (maelstrom.core/maelstrom-test).
//
// All nodes are initialised. Requests then go to random nodes at `rate`, at most one per node at a
// time, while the nemesis alternately partitions and heals the cluster. Finally the cluster heals,
// ten seconds pass, and every node is read once more.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tests/simulation/maelstrom/history.h"
#include "tests/simulation/maelstrom/virtual_cluster.h"

namespace tests::maelstrom {

struct RunOptions {
  std::string workload = "broadcast";  // Maelstrom's name for it.
  std::size_t nodes = 5;
  std::uint64_t rate = 10;  // Requests a second.
  Duration time_limit = std::chrono::seconds(20);
  Latency latency;
  // The mean time between partitions and heals. If absent, there are no partitions.
  std::optional<Duration> partition_interval;
  bool heals = true;  // If false, one partition follows another, which must fail the checks.
  std::optional<std::size_t> kill;  // This node dies permanently halfway through.
  bool init_in_turn = false;        // Each node gets its init after the previous node has answered.
  std::uint64_t seed = 1;
};

struct RunResult {
  History history;
  std::uint64_t messages = 0;              // Messages between nodes, over the whole test.
  std::vector<std::uint64_t> by_node;      // Messages by sender.
  std::vector<std::string> notices;        // With the time and the node.
  std::optional<Duration> initialised_in;  // Absent if some node timed out.

  [[nodiscard]] double messages_per_operation() const {
    return static_cast<double>(messages) / static_cast<double>(history.size());
  }
};

[[nodiscard]] RunResult run(const RunOptions& options);

}  // namespace tests::maelstrom
