// Checks the incidents that alerts have opened against what the peers acknowledged.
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
