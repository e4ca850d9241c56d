// Everything that the public files are made from.
//
// Peers with the same data make the same snapshot, so their files are equal byte for byte.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/entries/zone.h"
#include "slack/domain/status/component_starts.h"
#include "slack/domain/status/public_incident.h"
#include "slack/domain/status/settings.h"

namespace slack::status_page {

inline constexpr std::size_t kHistoryDays = 90;
// How often the front page's time advances if nothing else changes.
inline constexpr std::chrono::minutes kSnapshotStep{10};

struct OverallState {
  Health health = Health::kOperational;  // At least kDegraded while an incident is open.
  std::string_view indicator;            // These two are in Statuspage's words.
  std::string_view description;
};

// What the operators have set up.
struct Declaration {
  PageSettings settings;
  crdt::WallTime changed_at{};
  ComponentStarts starts{};  // A component that is missing here began at `changed_at`.
};

struct Snapshot {
  PageSettings settings;
  oncall::Zone zone;
  std::vector<const PublicIncident*> incidents{};  // Those that are shown, the latest start first.
  crdt::WallTime changed_at{};                     // By a person.
  crdt::WallTime updated_at{};  // Also by the start or the end of a scheduled maintenance.
  crdt::WallTime as_of{};       // Stands for the present in all files.
  crdt::WallTime valid_until{};
  Healths components{};  // Has every component of the settings.
  OverallState overall{};
  // The earlier years in which an incident began, or may have before it was changed or withdrawn.
  std::set<int> past_years{};
  ComponentStarts starts{};  // Where each component's history begins.

  // These use the page's zone.
  [[nodiscard]] std::chrono::sys_days day_of(crdt::WallTime time) const;
  [[nodiscard]] int year_of(crdt::WallTime time) const;
  [[nodiscard]] crdt::WallTime start_of(std::chrono::sys_days day) const;
};

// The result points into `incidents`.
[[nodiscard]] Snapshot take_snapshot(const Declaration& declared, ZoneLookup zones,
                                     const std::map<std::string, PublicIncident>& incidents,
                                     crdt::WallTime now);

// Statuspage's "impact", such as "major".
[[nodiscard]] std::string_view impact_of(const Snapshot& page, const PublicIncident& incident);

struct ComponentDay {
  std::chrono::sys_days date;
  Health worst = Health::kOperational;
  const PublicIncident* cause = nullptr;  // Of the worst state.
};

struct ComponentHistory {
  std::vector<ComponentDay> days;  // Ending with today.
  // A percentage with two decimals, rounded down. Empty until some time has passed.
  std::string uptime{};
};

// By component id.
[[nodiscard]] std::map<std::string, ComponentHistory> component_histories(const Snapshot& page);

}  // namespace slack::status_page
