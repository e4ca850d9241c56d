// Sends the settings and the steps of the paging workload, and records each attempt.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "simulation/cluster/machine.h"
#include "simulation/operators/admin_client.h"
#include "simulation/paging/heartbeat_checks.h"
#include "simulation/paging/ledger.h"

namespace simulation {

class PagingSenders {
 public:
  PagingSenders(const Plan& plan, Machines& machines, Scheduler& scheduler, AdminClient& admin,
                Coverage& coverage, Verdict& verdict, PagingChecks& pages,
                HeartbeatChecks& heartbeats)
      : plan_(plan),
        machines_(machines),
        scheduler_(scheduler),
        admin_(admin),
        coverage_(coverage),
        verdict_(verdict),
        pages_(pages),
        heartbeats_(heartbeats),
        configured_(machines.size()) {}

  void schedule();
  void perform(const PagingStep& step, std::size_t attempt = 0);

  // The finished attempts, except for beats.
  [[nodiscard]] const std::vector<PagingAttempt>& attempts() const { return attempts_; }

 private:
  void configure(NodeIndex peer);
  void retry(const PagingStep& step, std::size_t attempt);
  void answered(PagingAttempt attempt, NodeIndex peer, const AdminClient::Answer& answer);
  void record(PagingAttempt attempt, NodeIndex peer, bool answered);

  const Plan& plan_;
  Machines& machines_;
  Scheduler& scheduler_;
  AdminClient& admin_;
  Coverage& coverage_;
  Verdict& verdict_;
  PagingChecks& pages_;
  HeartbeatChecks& heartbeats_;
  std::vector<bool> configured_;
  std::map<std::string, std::string> window_ids_;  // By the name in the plan.
  std::vector<PagingAttempt> attempts_;
};

}  // namespace simulation
