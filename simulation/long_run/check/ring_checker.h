// Checks that no ring is needless. A message can be about several alerts, and is needless only if
// it is so for each.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"
#include "simulation/long_run/site/providers.h"

namespace simulation::long_run {

class RingChecker {
 public:
  RingChecker(const Ledger& ledger, const Rota& rota, Verdict& verdict)
      : ledger_(ledger), rota_(rota), verdict_(verdict) {}

  // `problems` are all that the message is about. Call it before the ledger has the message.
  void check(const Message& message, const std::vector<std::string>& problems);

 private:
  struct Objection {
    Promise promise;
    std::string although;
  };
  using Objected = std::optional<Objection>;

  [[nodiscard]] Objected object(const std::string& problem, const Message& message) const;
  [[nodiscard]] Objected object_by_sender(const std::string& problem, Time at) const;
  [[nodiscard]] Objected object_by_configuration(const AlertFacts& alert, Time at) const;
  [[nodiscard]] Objected object_by_hold(const AlertFacts& alert, Time at) const;
  [[nodiscard]] Objected object_to_recipient(const AlertFacts& alert, const Message& message) const;
  [[nodiscard]] Objected object_to_time(const std::string& problem, const Message& message) const;
  // How many of the alert's policies and the fallback name the person in that time.
  [[nodiscard]] std::ptrdiff_t places_of(const std::string& person, const AlertFacts& alert,
                                         Time from, Time to) const;
  // The time for the present round and the fallback to end.
  [[nodiscard]] Duration time_to_finish() const;

  const Ledger& ledger_;
  const Rota& rota_;
  Verdict& verdict_;
  std::map<std::pair<std::string, std::string>, Time> rung_at_;  // By problem and contact.
};

}  // namespace simulation::long_run
