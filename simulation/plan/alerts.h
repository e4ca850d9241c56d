// Draws the alert workload of a plan: groups of alerts fire and resolve, each delivery is repeated
// on several peers, and people work on the incidents through the API.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "simulation/plan/plan.h"

namespace simulation {

// Indexed by AlertAction.
inline constexpr std::array<std::string_view, 4> kAlertActionNames{"deliver", "resolve", "rename",
                                                                   "add"};

[[nodiscard]] inline std::string_view name_of(AlertAction action) {
  return kAlertActionNames.at(static_cast<std::size_t>(action));
}

// One alert of a delivery. A step's text has "web1@5" if it has been firing since second 5 of the
// run, and "web1@5-9" if it ended at second 9.
struct PlannedAlert {
  std::string instance;
  std::int64_t start = 0;
  std::optional<std::int64_t> end{};
};

// Returns nothing unless `text` is a list of alerts, separated by spaces.
[[nodiscard]] std::optional<std::vector<PlannedAlert>> parse_planned_alerts(std::string_view text);

// Makes alerts the main workload for a share of the seeds that have no operators, personas or
// incidents.
void add_alerts_by_chance(Options& options);
// Makes it the main workload. Removes retention, operators, most other commands, and the faults
// that destroy acknowledged data.
void focus_on_alerts(Options& options);

// Most steps come at random times. In addition, each partition in `faults` gets a group of its own.
[[nodiscard]] std::vector<AlertStep> draw_alert_steps(const Options& options,
                                                      const std::vector<Fault>& faults);

[[nodiscard]] std::string description_of(const AlertStep& step);

}  // namespace simulation
