// Checks the incidents that alerts have opened against what the peers acknowledged.
//
// 1. A group has at most one open incident. Two incidents share an alert only if one has an alert
//    that began after the other was resolved, or that fired again.
// 2. An acknowledged alert is on a timeline, or its group is in a storm's summary. So is its
//    resolution, unless the group has five newer incidents (four in a run with clock jumps).
// 3. Nothing appears twice in an incident, and no alert undoes what people have set.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/core/store.h"
#include "simulation/core/failure.h"
#include "simulation/plan/alerts.h"

namespace simulation {

// An incident, together with those that were merged into it. A firing is named "g1/web1@5".
struct AlertIncident {
  std::set<std::string> names;
  std::string group;  // Empty for the summary of a storm.
  std::string title;
  bool title_conflicts_with_alert = false;
  bool resolved = false;
  std::optional<std::int64_t> first_resolved{};  // A second of the run.
  std::multiset<std::string> fired{};            // In a summary, the names of groups.
  std::multiset<std::string> ended{};
  std::multiset<std::string> tasks{};
};

// A step that a peer answered with success, and the incident that it concerned.
struct AcknowledgedAlertStep {
  AlertStep step;
  std::string incident;
};

[[nodiscard]] std::string firing_name(const std::string& group, const PlannedAlert& alert);

// Throws if the store cannot be read.
[[nodiscard]] std::vector<AlertIncident> read_alert_incidents(node::Store& store);

// `clocks_jump` tells whether the run has a fault that sets a clock.
[[nodiscard]] std::optional<Failure> check_alert_incidents(
    const std::vector<AlertIncident>& incidents,
    const std::vector<AcknowledgedAlertStep>& acknowledged, bool clocks_jump = false);

}  // namespace simulation
