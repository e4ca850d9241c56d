// Checks the incidents that alerts have opened against what the peers acknowledged.
//
// 1. A group has at most one open incident. Two incidents share an alert only if one has an alert
//    that the other did not show when it was resolved. A storm has one summary.
// 2. An acknowledged alert is on a timeline, or its group is in a storm's summary. So is its
//    resolution, unless the group has five newer incidents (four in a run with clock jumps), or the
//    timeline has only a report that came after the resolution.
// 3. Nothing appears twice in an incident, and no alert undoes what people have set. An alert fires
//    again only if a peer may have got its report after its resolution, as far as clocks can tell,
//    or if the person who resolved its incident saw only an earlier firing.
// 4. An alert that still fires is on an open incident of at least its severity, unless an incident
//    showed it to the person who resolved it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/core/store.h"
#include "simulation/core/coverage.h"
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
  std::set<std::string> unseen{};  // Those of `fired` whose flag no resolution has set.
  std::size_t resolutions = 0;
  std::string severity{};
  std::set<std::string> resumed{};       // Ended firings that were reported again as new ones.
  std::int64_t first_fired = INT64_MAX;  // A second of the run.
};

// A request to resolve an incident, whether or not it took effect.
struct AlertResolution {
  std::string incident;
  // What its timeline had on the peer that answered. Absent if that is unknown.
  std::optional<std::multiset<std::string>> shown{};
};

// A step that a peer answered with success, and the incident that it concerned.
struct AcknowledgedAlertStep {
  AlertStep step;
  std::string incident;
};

[[nodiscard]] std::string firing_name(const std::string& group, const PlannedAlert& alert);

// Returns 1 for the most severe. The instances web0, web1 and web2 have the severities 3, 2 and 1.
[[nodiscard]] int severity_of(const PlannedAlert& alert);

// Throws if the store cannot be read.
[[nodiscard]] std::vector<AlertIncident> read_alert_incidents(node::Store& store);

// `clocks_jump` tells whether the run has a fault that sets a clock. `late` has the firings that
// may have been reported after their resolution.
[[nodiscard]] std::optional<Failure> check_alert_incidents(
    const std::vector<AlertIncident>& incidents,
    const std::vector<AcknowledgedAlertStep>& acknowledged, Coverage& coverage,
    bool clocks_jump = false, const std::set<std::string>& late = {});

// Checks the second part of rule 3.
[[nodiscard]] std::optional<Failure> check_resumed_alerts(
    const std::vector<AlertIncident>& incidents, const std::set<std::string>& late,
    Coverage& coverage);

// Checks rule 4.
[[nodiscard]] std::optional<Failure> check_firing_alerts(
    const std::vector<AlertIncident>& incidents,
    const std::vector<AcknowledgedAlertStep>& acknowledged,
    const std::vector<AlertResolution>& resolutions, Coverage& coverage, bool clocks_jump = false);

}  // namespace simulation
