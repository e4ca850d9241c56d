// Checks that each alert of Muster about itself has a cause in the story, and the right urgency.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"

namespace simulation::long_run {

class SelfChecker {
 public:
  SelfChecker(const Ledger& ledger, Peer& peer, Rota& rota, Verdict& verdict)
      : ledger_(ledger), peer_(peer), rota_(rota), verdict_(verdict) {}

  void note(const Event& event);
  void note(const Message& message);
  // `has_warning` if Muster warned of the present setup when it was applied.
  void look(bool has_warning);
  // Returns the titles of the alerts that have begun since the last call.
  std::vector<std::string> check();

 private:
  enum class Cause {
    kFailedMessage,
    kNoFallback,
    kLongStop,
    kFlawedSetup,
    kNewCredential,
    kPersonsPage,
    kPeerFault
  };

  void add(Cause cause, Time at);
  [[nodiscard]] bool has_cause(const std::string& code, Time began);

  const Ledger& ledger_;
  Peer& peer_;
  Rota& rota_;
  Verdict& verdict_;
  std::map<Cause, std::set<Time>> causes_;
  // Texts and calls, by contact. Failed ones count too, so this says when a cap may be reached.
  // ReachChecker counts the delivered ones, for when it surely is.
  std::map<std::string, std::deque<Time>> recent_uses_;
  std::set<std::pair<std::string, Time>> checked_;
};

}  // namespace simulation::long_run
