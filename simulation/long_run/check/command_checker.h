// Checks rules 8 and 9: whose pages a command answers, and that it does not ring its author. It
// compares the alerts that ring before and after the command.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"
#include "simulation/long_run/site/alert_list.h"

namespace simulation::long_run {

class CommandChecker {
 public:
  CommandChecker(const Ledger& ledger, Peer& peer, const Rota& rota, Verdict& verdict)
      : ledger_(ledger), peer_(peer), rota_(rota), verdict_(verdict) {}

  // Before a kSay event, and after it and its messages if Muster has replied.
  void begin(const Event& command);
  void end();
  // `problems` are all that the message is about.
  void check(const Message& message, const std::vector<std::string>& problems);

 private:
  enum class Sent { kNo, kMaybe, kSurely };

  struct Ringing {
    std::string id;
    std::string problem;
    bool is_in_incident = false;
    Sent sent = Sent::kNo;  // To the command's author.
  };

  [[nodiscard]] Sent sent_to_author(const AlertFacts& alert) const;
  void check_silenced(const Ringing& alert);
  void complain(Promise promise, const std::string& problem, const std::string& what);

  const Ledger& ledger_;
  Peer& peer_;
  const Rota& rota_;
  Verdict& verdict_;
  Event command_{.at = kLongAgo};  // The latest.
  std::vector<Ringing> ringing_;   // Before it.
  std::string incident_;           // In which it is given, or "".
  bool is_storm_ = false;
  std::set<std::string> policies_;  // That surely ring in that incident.
};

}  // namespace simulation::long_run
