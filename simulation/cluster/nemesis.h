// Nemesis: does to a cluster what a plan's faults say, and undoes it when they are over.
//
// Shape    a fault's end leaves the cluster as if it had never been, but for what was lost. What a
//          lost disk held alone is told to on_loss before it is gone.
// Laws     after heal() nothing is broken but the remainder that the plan breaks for ever.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/scheduler.h"
#include "simulation/plan/plan.h"

namespace simulation {

class Nemesis {
 public:
  // A dead link is missed after 6 s and dialled again after 2 s; a scan that hangs is given up
  // after 30 s.
  static constexpr Duration kRecoveryTime = 40s;

  // Before the store of this node is replaced, or a lying disk forgets.
  using OnLoss = std::function<void(NodeIndex node)>;

  Nemesis(const Options& options, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
          OnLoss on_loss)
      : commit_mean_(options.commit_mean),
        cluster_(cluster),
        scheduler_(scheduler),
        coverage_(coverage),
        on_loss_(std::move(on_loss)) {}

  void schedule(const std::vector<Fault>& faults);

  // Everything works again; what kBroken faults break stays so for ever.
  void heal();

  // Something has happened between a joiner and its sponsor: a kDuringJoin fault may strike there.
  void on_join_step(NodeIndex joiner, NodeIndex sponsor);

  [[nodiscard]] std::uint64_t injected() const { return injected_; }
  // Nothing has been broken for so long that nobody should still be busy with it.
  [[nodiscard]] bool fault_free() const {
    return heal_count_ == 0 && corrupted_.empty() && scheduler_.now() > busy_until_ + kRecoveryTime;
  }
  // The nodes that never come back right.
  [[nodiscard]] const std::set<NodeIndex>& broken() const { return broken_; }
  // Counts the VM rollbacks that a peer's clocks need not reveal. After one, a dot may have two
  // values. All other VM rollbacks are checked as strictly as a disk rollback.
  [[nodiscard]] std::uint64_t hidden_rollbacks() const { return hidden_rollbacks_; }
  // Values in these nodes' stores were altered, and may not be healed by the end of a run.
  [[nodiscard]] const std::set<NodeIndex>& corrupted() const { return corrupted_; }
  // Whether a member's disk keeps what it holds: an altered store may be lost as soon as its
  // process reads it anew.
  [[nodiscard]] bool retains_data(NodeIndex node) const {
    return cluster_.is_member(node) && !corrupted_.contains(node);
  }

 private:
  static constexpr Duration kDownMin = 100ms;

  using Pairs = std::vector<std::pair<NodeIndex, NodeIndex>>;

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
  // Runs `action` unless all is healed by then: healing undoes everything itself.
  void later(Duration delay, std::function<void()> action);
  [[nodiscard]] Pairs across(const std::set<NodeIndex>& side) const;
  [[nodiscard]] Pairs ring_gaps() const;

  Duration commit_mean_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  OnLoss on_loss_;
  std::vector<Fault> permanent_faults_;
  std::map<NodeIndex, std::pair<Fault, std::uint64_t>>
      join_faults_;  // By joiner, and its steps left.
  struct Snapshot {
    Disk::Contents contents;
    std::optional<ProcessMemory> memory;  // Absent if the node was down.
    Time taken{};
    crdt::Now clocks;
  };
  std::vector<Snapshot> snapshots_;  // By node: what a rollback or a put-back returns to.
  std::set<NodeIndex> broken_;
  std::set<NodeIndex> corrupted_;
  std::set<NodeIndex> lying_;  // Their disks say that they stored what they did not.
  std::uint64_t injected_ = 0;
  std::uint64_t hidden_rollbacks_ = 0;
  Time busy_until_{};
  std::uint64_t heal_count_ = 0;  // How often.
};

}  // namespace simulation
