// Checks that an unanswered alert rings step 1 at once, and then reaches whoever is responsible
// now, on each of their contacts, and the fallback. Only the time in which it is owed a ring
// counts.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"
#include "simulation/long_run/site/providers.h"

namespace simulation::long_run {

class ReachChecker {
 public:
  ReachChecker(const Ledger& ledger, const Providers& providers, Rota& rota, Verdict& verdict)
      : ledger_(ledger), providers_(providers), rota_(rota), verdict_(verdict) {}

  // For each message that may be about the problem.
  void note(const std::string& problem, const Message& message);
  // For any message that counts toward a cap.
  void note_use(const Message& message);
  // Call it at least once a minute.
  void look(Time now);

 private:
  struct Refusal {
    Message message;
    std::map<std::string, Time> on_duty_since{};  // By the name of a duty.
  };

  struct Progress {
    Time chain_since = kLongAgo;
    Time first_step_since = kLongAgo;
    std::set<std::string> fulfilled{};                  // Names of duties.
    std::map<std::string, Duration> waiting{};          // By the name of a duty.
    std::map<std::string, Time> in_first_step_since{};  // By the name of a duty.
    bool has_reached_anyone = false;
    std::optional<Refusal> refused{};  // The latest, until someone is reached.
  };

  [[nodiscard]] Progress& progress_of(const std::string& problem);
  [[nodiscard]] bool is_capped(const Contact& contact, Time now) const;
  [[nodiscard]] bool was_tried(const std::string& problem, const Duty& duty, Time since) const;
  void check_first_step(const std::string& problem, const AlertFacts& alert, Time now);
  void note_cap(const std::string& problem, const AlertFacts& alert, Time now);
  void check_duties(const std::string& problem, const AlertFacts& alert, Time now);
  void check_refusal(const std::string& problem, const AlertFacts& alert, Time now);

  const Ledger& ledger_;
  const Providers& providers_;
  Rota& rota_;
  Verdict& verdict_;
  Time looked_at_{0};
  std::map<std::string, Progress> progress_;                      // By problem.
  std::map<std::pair<std::string, std::string>, Time> tried_at_;  // By problem and contact.
  std::map<std::string, std::vector<Time>> accepted_at_;          // By contact.
};

}  // namespace simulation::long_run
