// Partitions, faulty links, and faults on the way to Slack.
#pragma once

#include <functional>
#include <set>
#include <utility>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/scheduler.h"
#include "simulation/nemesis/fault_timer.h"
#include "simulation/plan/plan.h"

namespace simulation {

class NetworkFaults {
 public:
  NetworkFaults(Cluster& cluster, Scheduler& scheduler, FaultTimer& timer)
      : cluster_(cluster), scheduler_(scheduler), timer_(timer) {}

  void begin_partition(const Fault& fault);
  void begin_link_fault(const Fault& fault, NodeIndex node);
  void begin_slack_fault(const Fault& fault);

  // Cuts all links of the node. Unless they are `reset`, they stay open and deliver nothing.
  void isolate(NodeIndex node, Duration lasts, bool reset = false);
  void isolate_gradually(const Fault& fault);

  // The nodes of `side` can receive from the others, but never send to them.
  void mute_permanently(const std::set<NodeIndex>& side);
  void flap_permanently(const std::set<NodeIndex>& side);

  void heal();

 private:
  using Pairs = std::vector<std::pair<NodeIndex, NodeIndex>>;

  [[nodiscard]] Pairs across(const std::set<NodeIndex>& side) const;
  [[nodiscard]] Pairs ring_gaps(bool narrow) const;
  void cut(const Pairs& pairs, Duration lasts, bool reset);
  void flap(const Pairs& pairs, Time until, Duration period);
  void swizzle(const Fault& fault);
  void change_conditions(NodeIndex node, const std::function<void(LinkConditions&)>& change);
  void slow_one_direction(const Fault& fault, NodeIndex node);
  void replay(const Fault& fault, NodeIndex node);

  Cluster& cluster_;
  Scheduler& scheduler_;
  FaultTimer& timer_;
};

}  // namespace simulation
