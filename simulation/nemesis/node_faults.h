// Faults of a node's process, store, disk and clock.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include "simulation/cluster/cluster.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/scheduler.h"
#include "simulation/nemesis/fault_timer.h"
#include "simulation/nemesis/network_faults.h"
#include "simulation/plan/plan.h"

namespace simulation {

class NodeFaults {
 public:
  static constexpr Duration kDownMin = 100ms;
  static constexpr std::uint64_t kOperationsMax = 400;  // Store operations in one or two batches.

  struct Hooks {
    // Called before the node's store is replaced or may lose data.
    std::function<void(NodeIndex)> on_loss;
    std::function<void(NodeIndex, crdt::BytesView row)> on_corruption;
    // Called after a VM rollback that the node's clocks need not reveal, with what its store held
    // before. All other VM rollbacks are checked as strictly as a disk rollback.
    std::function<void(NodeIndex, const Outline& before)> on_hidden_rollback;
  };

  NodeFaults(const Options& options, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
             FaultTimer& timer, NetworkFaults& network, Hooks hooks)
      : commit_mean_(options.commit_mean),
        cluster_(cluster),
        scheduler_(scheduler),
        coverage_(coverage),
        timer_(timer),
        network_(network),
        hooks_(std::move(hooks)) {}

  // Call this before the run for each fault of the plan.
  void prepare(const Fault& fault);

  void begin_process_fault(const Fault& fault, NodeIndex node);
  void begin_disk_fault(const Fault& fault, NodeIndex node);
  // Restarts the host so quickly that no peer notices, which leaves their links half open.
  void restart_unnoticed(NodeIndex node);
  void take_down(NodeIndex node, CrashKind crash_kind, Duration lasts);

  // Repairs and starts every node.
  void heal();

  [[nodiscard]] const std::set<NodeIndex>& corrupted() const { return corrupted_; }

 private:
  // The state that a store or VM rollback restores.
  struct Snapshot {
    Disk::Contents contents;
    std::optional<ProcessMemory> memory;  // Absent if the node was down.
    Time taken{};
    crdt::Now clocks;
  };

  NodeProcess& process_of(NodeIndex node) { return cluster_.machine(node).process(); }
  MachineFaults& faults_of(NodeIndex node) { return cluster_.machine(node).faults(); }

  void kill(NodeIndex node, CrashKind crash_kind);
  void crash(const Fault& fault, NodeIndex node);
  void replace_store(const Fault& fault, NodeIndex node);
  void roll_back_vm(const Fault& fault, NodeIndex node);
  [[nodiscard]] bool may_corrupt(NodeIndex node) const;

  Duration commit_mean_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  FaultTimer& timer_;
  NetworkFaults& network_;
  Hooks hooks_;
  std::map<NodeIndex, Snapshot> snapshots_;
  std::set<NodeIndex> will_break_;  // The nodes of the plan's permanent faults.
  std::set<NodeIndex> corrupted_;
  std::set<NodeIndex> lying_;  // Nodes whose disks acknowledge syncs that they do not perform.
};

}  // namespace simulation
