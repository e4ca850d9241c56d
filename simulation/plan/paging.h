// Draws the paging workload of a plan: alerts, events with a key, heartbeats, and maintenance
// windows. An alert can be in a zone, and a window covers the alerts of the zones that it names.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

// Indexed by PagingAction.
inline constexpr std::array<std::string_view, 6> kPagingActionNames{"fire", "trigger", "resolve",
                                                                    "beat", "start",   "end"};

[[nodiscard]] inline std::string_view name_of(PagingAction action) {
  return kPagingActionNames.at(static_cast<std::size_t>(action));
}

inline constexpr Duration kBeatEvery = 5s;
inline constexpr Duration kBeatSilenceMax = 18s;  // The period with its grace.

// Most steps come at random times. In addition, each partition in `faults` gets a key of its own.
[[nodiscard]] std::vector<PagingStep> draw_paging_steps(const Options& options,
                                                        const std::vector<Fault>& faults);

// Returns the names that have a step of this action. Each has the first zone of its first such
// step, or "".
[[nodiscard]] std::map<std::string, std::string> zones_by_name(const Plan& plan,
                                                               PagingAction action);

[[nodiscard]] std::string description_of(const PagingStep& step);

}  // namespace simulation
