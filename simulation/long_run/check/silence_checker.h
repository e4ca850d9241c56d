// Checks that an alert which is owed a ring gets one. When a silence has lasted too long, it asks
// the API what Muster believes, which tells the broken promise.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"
#include "simulation/long_run/site/alert_list.h"

namespace simulation::long_run {

class SilenceChecker {
 public:
  SilenceChecker(const Ledger& ledger, Peer& peer, Rota& rota, Verdict& verdict)
      : ledger_(ledger), peer_(peer), rota_(rota), verdict_(verdict) {}

  // For each message that may be about the problem.
  void note(const std::string& problem, const Message& message);
  // Call it at least once a minute.
  void look();

 private:
  struct Watch {
    int firing = 0;
    std::optional<Time> owed_since{};
    std::optional<Time> staffed_since{};
    Time tried_at = kLongAgo;
    bool has_cap = false;  // That message was a text or a call, so a cap can delay the next.
    bool was_late = false;
    Time asks_at{0};
    Time unattended_since = Time::max();
  };

  void look_at(const std::string& problem, const AlertFacts& alert, Watch& watch);
  [[nodiscard]] bool is_staffed(const AlertFacts& alert);
  void explain_absence(const std::string& problem, const AlertFacts& alert, const Watch& watch);
  [[nodiscard]] bool is_late(const AlertFacts& alert, const ListedAlert& listed,
                             const Watch& watch) const;
  void check_loudness(const std::string& problem, const AlertFacts& alert,
                      const ListedAlert& listed);
  void fail(Promise promise, const std::string& problem, const Watch& watch,
            const std::string& because);

  const Ledger& ledger_;
  Peer& peer_;
  Rota& rota_;
  Verdict& verdict_;
  std::map<std::string, Watch> watches_;  // By problem.
  // The latest message to each room and the announcements channel, by problem and contact.
  std::map<std::pair<std::string, std::string>, Time> posts_;
};

}  // namespace simulation::long_run
