// Compares the preview of one change with where the alerts are meant to go before and after it.
// The other checkers make sure that they then really go there.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"

namespace simulation::long_run {

class PreviewChecker {
 public:
  // Construct it just before the change.
  PreviewChecker(const Ledger& ledger, Peer& peer, Rota& rota, Verdict& verdict);

  // `effects` are those in the reply to an edit or a rename.
  void check(const Event& change, const nlohmann::json& effects);

 private:
  using Targets = std::set<std::string>;

  // Returns the policies that wake someone for the alert now. Returns nothing if those who are
  // away would be rung, because the schedules do not show them.
  [[nodiscard]] std::optional<Targets> woken_by(const std::string& problem) const;
  [[nodiscard]] bool can_go_to(const std::string& problem, const Targets& targets) const;

  const Ledger& ledger_;
  Rota& rota_;
  Verdict& verdict_;
  Time now_;
  std::map<std::string, Targets> before_;  // For the problems whose alerts are firing.
};

}  // namespace simulation::long_run
