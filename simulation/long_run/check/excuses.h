// The reasons for which an urgent alert may be silent. Each is something that a person, a sender
// or the configuration has really done.
#pragma once

#include "simulation/long_run/check/ledger.h"

namespace simulation::long_run {

// For a peer's timers and retries, and for the minute between two looks of the checker.
inline constexpr std::chrono::minutes kTolerance{3};

[[nodiscard]] bool is_in_window(const AlertFacts& alert, const Ledger& ledger, Time now);

// Whether Muster must ring someone for the problem, or say that it is unattended.
[[nodiscard]] bool is_owed_a_ring(const std::string& problem, const AlertFacts& alert,
                                  const Ledger& ledger, Time now);

}  // namespace simulation::long_run
