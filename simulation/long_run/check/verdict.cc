#include "simulation/long_run/check/verdict.h"

#include <utility>

namespace simulation::long_run {

void Verdict::add(Breach breach) {
  const auto alert = ledger_.known.alerts.find(breach.problem);
  const int series = alert == ledger_.known.alerts.end() ? 0 : alert->second.version.series;
  if (broken_.emplace(breach.promise, breach.problem, series).second)
    breaches_.push_back(std::move(breach));
}

}  // namespace simulation::long_run
