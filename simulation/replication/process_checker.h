// Checks what the nodes' processes do and report, after every step of a run.
//
// 1. Event queues stay short, and no node keeps waking for a deadline that has passed.
// 2. A node reports two states under one version vector only for a corrupted or forked document.
// 3. A node reports a VM rollback only if it had one that its clocks need not reveal.
// 4. Without a fault, a node replaces its Replica at most once for each second that its clock may
//    have drifted. Other checks pause after a replacement, so the product must not cause many.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "simulation/core/failure.h"
#include "simulation/nemesis/nemesis.h"
#include "simulation/replication/loss_tracker.h"

namespace simulation {

class ProcessChecker {
 public:
  ProcessChecker(const Cluster& cluster, const Nemesis& nemesis, const LossTracker& losses,
                 Coverage& coverage, Verdict& verdict)
      : cluster_(cluster),
        nemesis_(nemesis),
        losses_(losses),
        coverage_(coverage),
        verdict_(verdict) {}

  void poll(Time now);
  // Counts each process that the run has started as one case of each check.
  void finish();

 private:
  void check_alarm(Time now, NodeIndex node, const node::LogLine& notice);
  void check_rebuild(Time now, NodeIndex node);

  const Cluster& cluster_;
  const Nemesis& nemesis_;
  const LossTracker& losses_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::size_t alarms_seen_ = 0;
  std::size_t rebuilds_seen_ = 0;
  std::map<NodeIndex, std::uint64_t> unprovoked_rebuilds_;
};

}  // namespace simulation
