// Overrides, cover, absences and the maintenance windows that people start.
#pragma once

#include <string>

#include "simulation/long_run/actors/console.h"
#include "simulation/long_run/check/ledger.h"

namespace simulation::long_run {

// These return what has happened, or "" if nothing has.

// Takes the verbs kOverride and kSwap.
std::string change_shift(const Event& event, Console& console, Ledger& ledger, Time now);
std::string go_away(const Event& event, Console& console, Ledger& ledger, Time now);
std::string come_back(const Event& event, Peer& peer, Ledger& ledger);
std::string start_window(const Event& event, Console& console, Ledger& ledger, Time now);

}  // namespace simulation::long_run
