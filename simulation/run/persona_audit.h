// Checks the persona workload on the healed cluster in three stages: as the plan left it, with all
// statuses cleared, and with all users disconnected.
//
// In each stage, queues must drain, unused pictures be deleted, and no disk hold a token in clear.
// Excused: a user whose token was lost with its only copy, or with the response to its refresh, may
// stay pending or disconnecting until they consent again in the second stage.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "simulation/core/failure.h"
#include "simulation/run/persona_workload.h"

namespace simulation {

class PersonaAudit {
 public:
  // `pass` runs the cluster for some time.
  PersonaAudit(PersonaWorkload& workload, Cluster& cluster, Scheduler& scheduler,
               Coverage& coverage, Verdict& verdict, std::function<void(Duration)> pass)
      : workload_(workload),
        cluster_(cluster),
        scheduler_(scheduler),
        coverage_(coverage),
        verdict_(verdict),
        pass_(std::move(pass)) {}

  void run();
  // Holds at any time.
  void check_disk(NodeIndex node);

 private:
  void act(PersonaAction action, const std::string& user, const std::string& emoji = {});
  // Waits until nothing has been wrong for a while. `profile_check` names what profiles must show.
  void settle(Check profile_check);
  [[nodiscard]] std::optional<Failure> inspect(Check profile_check);
  [[nodiscard]] std::optional<Failure> inspect_user(const std::string& id, Check profile_check);
  [[nodiscard]] std::optional<Failure> inspect_store();

  PersonaWorkload& workload_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  std::function<void(Duration)> pass_;
  PersonaListing listing_;
  Coverage last_poll_;                     // Only the last poll of a stage is counted.
  std::set<std::string> listed_pictures_;  // The labels of those that any listing has had.
  bool reconnected_ = false;
  bool all_disconnected_ = false;
};

}  // namespace simulation
