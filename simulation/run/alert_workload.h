// Plays a plan's alert steps through the HTTP API, and checks the incidents after healing. Its
// responders also sign in and out.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simulation/cluster/machine.h"
#include "simulation/incident/alert_checks.h"
#include "simulation/operators/admin_client.h"
#include "simulation/run/sign_in_workload.h"
#include "simulation/run/workload.h"

namespace simulation {

class AlertWorkload final : public Workload {
 public:
  AlertWorkload(const Plan& plan, Machines& machines, const Placement& placement,
                Scheduler& scheduler, Coverage& coverage, Verdict& verdict, AdminClient& admin)
      : plan_(plan),
        machines_(machines),
        placement_(placement),
        scheduler_(scheduler),
        coverage_(coverage),
        verdict_(verdict),
        admin_(admin) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  void configure(NodeIndex peer);
  void perform(const AlertStep& step, std::size_t attempt);
  void note_delivery(const AlertStep& step, std::optional<int> status);
  void note_resolution(const std::string& incident, NodeIndex peer, int status);

  const Plan& plan_;
  Machines& machines_;
  const Placement& placement_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  AdminClient& admin_;
  std::map<std::string, std::string> newest_;   // By group: the incident of its last delivery.
  std::map<std::string, std::string> targets_;  // By idempotency key: the incident.
  std::vector<AcknowledgedAlertStep> acknowledged_;
  std::vector<AlertResolution> resolutions_;
  // By firing: when its resolution was first sent, and until when a peer may have got its report.
  std::map<std::string, crdt::WallTime> ended_at_;
  std::map<std::string, crdt::WallTime> reported_until_;
  SignInWorkload sign_ins_{plan_.options, scheduler_, coverage_, verdict_, admin_};
};

}  // namespace simulation
