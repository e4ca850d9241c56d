// Draws the paging workload of a plan: what senders, people and operators do, and the faults of the
// provider. simulation/plan/on_call.h has the policies. An alert can be in a zone, and a window
// covers the alerts of the zones that it names.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

// Indexed by PagingAction.
inline constexpr std::array<std::string_view, 25> kPagingActionNames{
    "fire",          "clear",    "trigger", "resolve",  "beat",   "answer", "snooze",
    "escalate",      "reassign", "unack",   "declare",  "attach", "close",  "reopen",
    "close-summary", "start",    "end",     "override", "route",  "assign", "leave",
    "configure",     "refuse",   "hang",    "lose"};

[[nodiscard]] inline std::string_view name_of(PagingAction action) {
  return kPagingActionNames.at(static_cast<std::size_t>(action));
}

[[nodiscard]] inline bool is_provider_fault(PagingAction action) {
  return action >= PagingAction::kRefuse;
}

[[nodiscard]] inline bool is_alert_command(PagingAction action) {
  return action >= PagingAction::kSnooze && action <= PagingAction::kAttach;
}

[[nodiscard]] inline bool moves_alert(PagingAction action) {
  return action == PagingAction::kDeclare || action == PagingAction::kAttach;
}

inline constexpr Duration kBeatEvery = 5s;
inline constexpr Duration kBeatSilenceMax = 18s;  // The period with its grace.
// A message lists no more alerts.
inline constexpr std::uint64_t kPagedHostsMax = 500;

// Whether a run with pages can have this fault. It cannot if the fault gives a dot two values, or
// takes a value from its dot, because version vectors then do not show what a peer has.
[[nodiscard]] bool suits_paging(FaultKind kind);
// Makes it the main workload. Removes retention, most other commands and the unsuitable faults.
void focus_on_paging(Options& options);

// Most steps come at random times. In addition, each partition and each permanent fault in `faults`
// gets an alert of its own.
[[nodiscard]] std::vector<PagingStep> draw_paging_steps(const Options& options,
                                                        const std::vector<Fault>& faults);

// Returns the optional fields of the step's line, each after a space.
[[nodiscard]] std::string arguments_of(const PagingStep& step);
// Returns why the workload cannot perform the step, or "".
[[nodiscard]] std::string error_in(const PagingStep& step);
[[nodiscard]] std::string description_of(const PagingStep& step);

}  // namespace simulation
