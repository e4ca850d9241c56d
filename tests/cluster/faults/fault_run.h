// Runs a workload on real peers while faults are injected, then checks the history.
//
// Call run() once, and failure_report() if it found violations. The seed determines the faults and
// the commands, but not their interleaving, so the history of a failure is more useful than its
// seed. The report has both.
//
// The last peer has a small disk, and even-numbered peers have a fake clock.
//
// Not thread-safe. run() starts and joins the threads of People.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/cluster/faults/fault_plan.h"
#include "tests/cluster/faults/history.h"
#include "tests/cluster/faults/peer_faults.h"

namespace tests {

class FaultRun {
 public:
  explicit FaultRun(FaultPlanOptions options) : FaultRun(options, draw_faults(options)) {}
  FaultRun(FaultPlanOptions options, std::vector<Fault> faults);

  // Returns one message for each violated invariant (tests/cluster/faults/history.h), and for each
  // problem that prevented the check.
  [[nodiscard]] std::vector<std::string> run();

  // Returns the details for debugging the result of run(), and keeps all files.
  [[nodiscard]] std::string failure_report(const std::vector<std::string>& violations);

 private:
  void begin(const Fault& fault);
  void end(const Fault& fault);
  void restore_syncs(int peer);
  void heal_all();
  void run_faults();
  [[nodiscard]] crdt::Result<std::string> common_hash();
  [[nodiscard]] std::string collect(const std::vector<std::string>& rooms);
  void print_figures() const;

  FaultPlanOptions options_;
  LocalCluster cluster_;
  SmallDisk disk_{cluster_[cluster_.size()]};
  std::map<int, std::optional<node::ChildProcess>> sync_breakers_;  // By peer.
  History history_;
  std::vector<Fault> faults_;
  FinalLists at_the_end_;
};

// Returns MUSTER_CLUSTER_SEED, or else a fresh seed.
[[nodiscard]] std::uint64_t cluster_seed();

// Returns MUSTER_CLUSTER_SECONDS, or else `otherwise`.
[[nodiscard]] std::chrono::seconds cluster_length(std::chrono::seconds otherwise);

}  // namespace tests
