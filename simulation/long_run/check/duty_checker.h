// Checks the lists of duties, the notices about them, and that an absence spares its person.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"
#include "simulation/long_run/site/providers.h"

namespace simulation::long_run {

class DutyChecker {
 public:
  DutyChecker(const Ledger& ledger, Peer& peer, const Rota& rota, Verdict& verdict)
      : ledger_(ledger), peer_(peer), rota_(rota), verdict_(verdict) {}

  // Reads everyone's list again if the ledger has a change since. Takes the new notices.
  void look(const std::vector<Message>& notices);
  // `problems` are all that the message is about.
  void check(const Message& message, const std::vector<std::string>& problems);

 private:
  // `entry` is a schedule as a Step names it, or a policy.
  struct Listed {
    std::string entry;
    bool is_step = false;
    Time start;
    Time end;

    auto operator<=>(const Listed&) const = default;
  };
  using List = std::vector<Listed>;

  void read_list(const std::string& name, const std::string& id);
  void check_schedules();
  [[nodiscard]] bool takes_notices(const std::string& name) const;
  [[nodiscard]] bool had_duty(const std::string& name, const std::set<std::string>& policies,
                              Time from, Time to) const;
  [[nodiscard]] bool is_needed(const std::string& name,
                               const std::set<std::string>& policies) const;

  const Ledger& ledger_;
  Peer& peer_;
  const Rota& rota_;
  Verdict& verdict_;
  Time read_for_ = Time::min();         // The Ledger::changed_at.
  std::map<std::string, List> lists_;   // By handle. A list that is replaced ends at that time.
  std::map<std::string, Time> untold_;  // When each person's list changed.
};

}  // namespace simulation::long_run
