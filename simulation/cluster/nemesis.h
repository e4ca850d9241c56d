// Injects a plan's faults into a cluster, and ends each one on time.
//
// 1. When a fault ends, only the data that it destroyed stays lost.
// 2. `on_loss` is called before a disk loses data.
// 3. After heal(), only the plan's kBroken faults remain.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/scheduler.h"
#include "simulation/plan/plan.h"

namespace simulation {

class Nemesis {
 public:
  // A dead link is noticed after 6 s and redialled after 2 s. A stalled scan is abandoned after 30
  // s.
  static constexpr Duration kRecoveryTime = 40s;

  struct Hooks {
    // Called before the node's store is replaced or may lose data.
    std::function<void(NodeIndex)> on_loss;
    std::function<void(NodeIndex, crdt::BytesView row)> on_corruption;
    // Called after a VM rollback that the node's clocks need not reveal, with what its store held
    // before. All other VM rollbacks are checked as strictly as a disk rollback.
    std::function<void(NodeIndex, const Outline& before)> on_hidden_rollback;
  };

  Nemesis(const Options& options, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
          Hooks hooks)
      : commit_mean_(options.commit_mean),
        cluster_(cluster),
        scheduler_(scheduler),
        coverage_(coverage),
        hooks_(std::move(hooks)) {}

  void schedule(const std::vector<Fault>& faults);

  // Ends all faults, then starts the permanent kBroken faults.
  void heal();

  // Call this after each step of a join. It may trigger a kDuringJoin fault.
  void on_join_step(NodeIndex joiner, NodeIndex sponsor);

  [[nodiscard]] std::uint64_t injected() const { return injected_; }
  // Whether a fault, or the healing, was less than kRecoveryTime ago.
  [[nodiscard]] bool recently_active() const {
    return scheduler_.now() <= busy_until_ + kRecoveryTime;
  }
  // False during and shortly after a fault, and from heal() on.
  [[nodiscard]] bool fault_free() const { return heal_count_ == 0 && !recently_active(); }
  // Whether the links of the broken nodes come and go forever.
  [[nodiscard]] bool is_flapping() const { return flapping_; }
  // The nodes that never recover.
  [[nodiscard]] const std::set<NodeIndex>& broken() const { return broken_; }
  // The nodes whose stores were corrupted. They may not be repaired by the end of the run.
  [[nodiscard]] const std::set<NodeIndex>& corrupted() const { return corrupted_; }
  // Whether the node is a member with a reliable store. A corrupted store may be lost as soon as
  // its process reopens it.
  [[nodiscard]] bool retains_data(NodeIndex node) const {
    return cluster_.placement().is_member(node) && !corrupted_.contains(node);
  }

 private:
  static constexpr Duration kDownMin = 100ms;

  using Pairs = std::vector<std::pair<NodeIndex, NodeIndex>>;

  NodeProcess& process_of(NodeIndex node) { return cluster_.machine(node).process(); }
  MachineFaults& faults_of(NodeIndex node) { return cluster_.machine(node).faults(); }

  void begin(const Fault& fault);
  [[nodiscard]] bool may_corrupt(NodeIndex node) const;
  void begin_partition(const Fault& fault);
  void begin_link_fault(const Fault& fault);
  void begin_slack_fault(const Fault& fault);
  void begin_node_fault(const Fault& fault, NodeIndex node);
  void begin_disk_fault(const Fault& fault, NodeIndex node);
  void disrupt_join(const Fault& fault, NodeIndex joiner, NodeIndex sponsor);
  void break_permanently(const Fault& fault);

  void cut(const Pairs& pairs, Duration lasts, bool reset);
  void flap(const Pairs& pairs, Time until, Duration period);
  void swizzle(const Fault& fault);
  void isolate_gradually(const Fault& fault);
  void slow_one_direction(const Fault& fault, NodeIndex node);
  void replay(const Fault& fault, NodeIndex node);
  void crash(const Fault& fault, NodeIndex node);
  void kill(NodeIndex node, CrashKind crash_kind);
  void take_down(NodeIndex node, CrashKind crash_kind, Duration lasts);
  void replace_store(const Fault& fault, NodeIndex node);
  void roll_back_vm(const Fault& fault, NodeIndex node);
  void change_conditions(NodeIndex node, const std::function<void(LinkConditions&)>& change);
  // Schedules `action`, unless heal() comes first. heal() undoes every fault itself.
  void later(Duration delay, std::function<void()> action);
  [[nodiscard]] Pairs across(const std::set<NodeIndex>& side) const;
  [[nodiscard]] Pairs ring_gaps() const;

  Duration commit_mean_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Hooks hooks_;
  std::vector<Fault> permanent_faults_;
  // By joiner: the fault, and the join steps until it starts.
  std::map<NodeIndex, std::pair<Fault, std::uint64_t>> join_faults_;
  struct Snapshot {
    Disk::Contents contents;
    std::optional<ProcessMemory> memory;  // Absent if the node was down.
    Time taken{};
    crdt::Now clocks;
  };
  std::vector<Snapshot> snapshots_;  // By node: the state that a store or VM rollback restores.
  std::set<NodeIndex> broken_;
  std::set<NodeIndex> corrupted_;
  std::set<NodeIndex> lying_;  // Nodes whose disks acknowledge syncs that they do not perform.
  std::uint64_t injected_ = 0;
  bool flapping_ = false;
  Time busy_until_{};
  std::uint64_t heal_count_ = 0;
};

}  // namespace simulation
