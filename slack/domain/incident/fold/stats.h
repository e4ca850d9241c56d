// The built-in read model behind `/ir stats`.
#pragma once

#include <cstdint>
#include <optional>

#include "slack/domain/incident/fold/totals.h"
#include "slack/domain/incident/settings/settings.h"

namespace slack::incident {

// Incidents, open follow-ups, seconds to acknowledge and seconds to resolve.
using Outcomes = crdt::Product<crdt::Count, crdt::Count, crdt::Histogram, crdt::Histogram>;
// Incidents led, tasks assigned, and how many of those are open.
using Load = crdt::Product<crdt::Count, crdt::Count, crdt::Count>;

struct Stats {
  crdt::GroupBy<Outcomes, kGroupsMax> severities;     // The highest that each incident has reached.
  crdt::GroupBy<crdt::Histogram, kGroupsMax> phases;  // The seconds that an incident spent in each.
  crdt::GroupBy<Load, kGroupsMax> people;
  std::uint64_t earlier_follow_ups = 0;  // Of incidents that were declared before the period.

  // Adds a result of StatsFold::finish(). The period begins at the Unix time `since`. Returns false
  // if the bytes are invalid.
  [[nodiscard]] bool add(crdt::BytesView summary, std::int64_t since);
  [[nodiscard]] Outcomes total() const;
};

// Summarizes one incident.
class StatsFold {
 public:
  void add(const Fact& fact);
  // Returns no bytes if the channel has no incident, or that has a mark.
  [[nodiscard]] crdt::Bytes finish(const FactFold& facts, const Settings& settings) const;

 private:
  std::optional<std::int64_t> acknowledged_after_;
  std::map<std::string, std::int64_t> phases_;
};

// One row per severity.
[[nodiscard]] Table to_table(const Stats& stats);

}  // namespace slack::incident
