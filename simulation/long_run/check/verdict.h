// Collects the breaches of one run.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simulation/long_run/check/checks.h"
#include "simulation/long_run/check/ledger.h"

namespace simulation::long_run {

class Verdict {
 public:
  explicit Verdict(const Ledger& ledger) : ledger_(ledger) {}

  // Keeps one breach of each promise for a series of firings, and files it under its likely cause.
  void add(Breach breach);

  [[nodiscard]] const std::vector<Breach>& breaches() const { return breaches_; }

 private:
  const Ledger& ledger_;
  std::map<std::pair<std::string, int>, std::set<Promise>> broken_;  // By problem and series.
  std::vector<Breach> breaches_;
};

}  // namespace simulation::long_run
