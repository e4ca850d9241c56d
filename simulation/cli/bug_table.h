// Measures how many seeds the simulator needs to find each injected bug, and how small the shrunk
// plan is.
//
// For each bug, consecutive seeds run until one fails that passes without the bug. That run is then
// shrunk.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "simulation/cli/campaign.h"
#include "simulation/core/failure.h"
#include "simulation/plan/injected_bugs.h"

namespace simulation {

struct TableRow {
  const InjectedBug* bug = nullptr;
  std::uint64_t seeds = 0;         // Seeds run. If the bug was found, the last one found it.
  std::optional<Failure> failure;  // Absent if the bug was not found.
  std::size_t events_before = 0;   // The size of the failing plan, by events_of().
  Plan shrunk{};
};

// Runs at most `campaign.seeds` seeds, starting with the campaign's first. Shrinking ends after
// `shrink_for`, if that is set.
[[nodiscard]] TableRow table_row(const InjectedBug& bug, CampaignOptions campaign,
                                 std::optional<std::chrono::seconds> shrink_for);

// Return a row and the header of a Markdown table.
[[nodiscard]] std::string line_of(const TableRow& row);
[[nodiscard]] std::string table_head();

}  // namespace simulation
