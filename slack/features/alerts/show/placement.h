// Shows the alerts of one delivery: applies the rules, and opens or updates the group's incident.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/routing.h"
#include "slack/features/alerts/intake.h"
#include "slack/features/alerts/show/timeline_writer.h"

namespace slack::alerts {

inline constexpr std::size_t kListedAlertsMax = 50;  // On one timeline. People must still read it.

// Where one firing alert is shown.
struct Placement {
  Home incident;
  FiringId id;        // In its own group.
  FiringId shown_as;  // The same, or its group's entry in a storm's summary.
  bool is_closed = false;
  bool has_flag = false;   // The incident has a seen flag for `shown_as`.
  std::string summary{};   // The key of the summary's group, if one has taken the alert.
  bool is_hidden = false;  // The summary is public, and the alert is not.
  std::string group{};     // The key of its own group.
  bool is_private = false;
  std::string severity{};
  std::string summary_flag{};  // The summary's seen flag for the alert itself, if it has one.
  bool is_new = false;         // Only of an alert without a group: it did not fire there before.
};

struct Placed {
  Receipt receipt;
  std::map<std::size_t, Placement> placements{};  // By the alert's position in the payload.
};

// Returns the lead that the rule appoints now, or "".
[[nodiscard]] std::string lead_of(const Intake& intake, const Rule& rule);

// Places each alert in an incident of its group. Gives an alert that fires again after its end a
// new id. After an error, part of the delivery may be stored. Repeating it completes the rest.
[[nodiscard]] crdt::Result<Placed> place_alerts(const Intake& intake, Payload& payload);

}  // namespace slack::alerts
