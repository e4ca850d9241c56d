// Compares what the API and the metrics say with what has really been done.
#pragma once

#include <string>

#include "simulation/long_run/check/rota.h"
#include "simulation/long_run/check/verdict.h"
#include "simulation/long_run/site/alert_list.h"

namespace simulation::long_run {

// The reasons that the API gives for silent alerts, and the count of unattended ones.
void check_listed_alerts(const Ledger& ledger, Peer& peer, Verdict& verdict);

// Whoever has taken over a shift is on call. Forgets the overrides that it reports as lost.
void check_covers(Ledger& ledger, const Rota& rota, Time now, Verdict& verdict);

}  // namespace simulation::long_run
