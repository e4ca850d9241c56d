// Checks a page that a person has started for a service. Unless someone answers, it reaches each
// step and the fallback with its sender and its reason, and then ends.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"

namespace simulation::long_run {

class PageChecker {
 public:
  PageChecker(const Ledger& ledger, Rota& rota, Verdict& verdict)
      : ledger_(ledger), rota_(rota), verdict_(verdict) {}

  // For a kPage event that Muster has accepted, and for the resolution of its incident.
  void begin(const Event& event);
  void end(Time now);
  // A restore can bring back a page that has ended, or drop one.
  void forget();

  // Returns whether the message names the page.
  bool note(const Message& message);
  void note(const Event& event);
  // Call it at least once a minute.
  void look(Time now);

 private:
  struct Page {
    std::string sender;
    std::string reason;
    std::string policy;
    Time began{0};
    Duration round{0};              // The longest that it takes.
    std::set<std::string> tried{};  // Keys of contacts.
    std::optional<Time> ended_at{};
    bool may_be_answered = false;
    bool is_checked = false;
  };

  [[nodiscard]] bool is_undisturbed() const;
  [[nodiscard]] bool has_anyone_else() const;
  void complain(Time now, const std::string& what);

  const Ledger& ledger_;
  Rota& rota_;
  Verdict& verdict_;
  std::optional<Page> page_;
};

}  // namespace simulation::long_run
