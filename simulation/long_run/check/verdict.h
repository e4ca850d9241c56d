// Collects the breaches of one run.
#pragma once

#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "simulation/long_run/check/checks.h"
#include "simulation/long_run/check/ledger.h"

namespace simulation::long_run {

class Verdict {
 public:
  explicit Verdict(const Ledger& ledger) : ledger_(ledger) {}

  // Keeps one breach of each promise for a series of firings.
  void add(Breach breach);

  [[nodiscard]] const std::vector<Breach>& breaches() const { return breaches_; }

 private:
  const Ledger& ledger_;
  std::set<std::tuple<Promise, std::string, int>> broken_;  // With the problem and its series.
  std::vector<Breach> breaches_;
};

}  // namespace simulation::long_run
