// Runs a scenario in virtual time. It then ends every fault, and checks that the members converge
// and have lost no confirmed change.
#pragma once

#include <cstdint>
#include <optional>
#include <ostream>
#include <set>
#include <string>

#include "node/demo/language/scenario.h"
#include "simulation/core/diagram.h"
#include "simulation/core/node_clock.h"
#include "simulation/report/scenario_page.h"
#include "simulation/scenario/differences.h"

namespace simulation {

struct ScenarioSettings {
  std::string folder{};  // Where the files of `apply` are.
  std::uint64_t seed = 1;
  crdt::WallTime begins = kRunBegins;  // The time of the first step. See beginning_of().
  Diagram* diagram = nullptr;          // If set, records the run.
  bool compares = false;  // Also fails if the result silently differs from that of a single peer.
};

struct ScenarioResult {
  ScenarioAccount account;
  std::set<int> given_up;  // The lines whose changes a forced removal has lost.
  // Absent unless it was asked for, every other check has passed, and `given_up` is empty.
  std::optional<Comparison> comparison;
};

// A scenario begins at a fixed time, so that its runs are equal. One that applies a file begins in
// the hour of `now` instead, because the file's schedules have dates. `begin` changes either.
[[nodiscard]] crdt::Result<crdt::WallTime> beginning_of(const node::cli::Scenario& scenario,
                                                        crdt::WallTime now);

[[nodiscard]] ScenarioResult run_scenario(const node::cli::Scenario& scenario,
                                          const ScenarioSettings& settings,
                                          std::ostream& transcript);

}  // namespace simulation
