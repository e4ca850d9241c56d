// Injects a plan's faults into a cluster, and ends each one on time.
//
// 1. When a fault ends, only the data that it destroyed stays lost.
// 2. `on_loss` is called before a disk loses data.
// 3. After heal(), only the plan's kBroken faults remain.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/scheduler.h"
#include "simulation/nemesis/fault_timer.h"
#include "simulation/nemesis/network_faults.h"
#include "simulation/nemesis/node_faults.h"
#include "simulation/plan/plan.h"

namespace simulation {

class Nemesis {
 public:
  // A dead link is noticed after 6 s and redialled after 2 s. A stalled scan is abandoned after
  // 30 s.
  static constexpr Duration kRecoveryTime = 40s;

  using Hooks = NodeFaults::Hooks;

  Nemesis(const Options& options, Cluster& cluster, Scheduler& scheduler, Coverage& coverage,
          Hooks hooks)
      : cluster_(cluster),
        scheduler_(scheduler),
        coverage_(coverage),
        timer_(scheduler),
        network_(cluster, scheduler, timer_),
        nodes_(options, cluster, scheduler, coverage, timer_, network_, std::move(hooks)) {}

  void schedule(const std::vector<Fault>& faults);

  // Ends all faults, then starts the permanent kBroken faults.
  void heal();

  // Call this after each step of a join. It may trigger a kDuringJoin fault.
  void on_join_step(NodeIndex joiner, NodeIndex sponsor);

  [[nodiscard]] std::uint64_t injected() const { return injected_; }
  // Whether a fault, or the healing, was less than kRecoveryTime ago.
  [[nodiscard]] bool recently_active() const {
    return scheduler_.now() <= timer_.last_active() + kRecoveryTime;
  }
  // False during and shortly after a fault, and from heal() on.
  [[nodiscard]] bool fault_free() const { return !timer_.healed() && !recently_active(); }
  // Whether the links of the broken nodes come and go forever.
  [[nodiscard]] bool is_flapping() const { return flapping_; }
  // The nodes that never recover.
  [[nodiscard]] const std::set<NodeIndex>& broken() const { return broken_; }
  // The nodes whose stores were corrupted. They may not be repaired by the end of the run.
  [[nodiscard]] const std::set<NodeIndex>& corrupted() const { return nodes_.corrupted(); }
  // Whether the node is a member with a reliable store. A corrupted store may be lost as soon as
  // its process reopens it.
  [[nodiscard]] bool retains_data(NodeIndex node) const {
    return cluster_.placement().is_member(node) && !corrupted().contains(node);
  }

 private:
  NodeProcess& process_of(NodeIndex node) { return cluster_.machine(node).process(); }
  MachineFaults& faults_of(NodeIndex node) { return cluster_.machine(node).faults(); }

  void begin(const Fault& fault);
  void disrupt_join(const Fault& fault, NodeIndex joiner, NodeIndex sponsor);
  void break_permanently(const Fault& fault);

  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  FaultTimer timer_;
  NetworkFaults network_;
  NodeFaults nodes_;
  std::vector<Fault> permanent_faults_;
  // By joiner: the fault, and the join steps until it starts.
  std::map<NodeIndex, std::pair<Fault, std::uint64_t>> join_faults_;
  std::set<NodeIndex> broken_;
  std::uint64_t injected_ = 0;
  bool flapping_ = false;
};

}  // namespace simulation
