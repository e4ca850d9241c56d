// What an open incident is reminded of, and when. notices/notices.h decides who is told.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/settings/reviews.h"
#include "slack/domain/incident/settings/settings.h"

namespace slack::incident {

struct Reminder {
  enum class Kind { kNoLead, kUpdate, kTask, kStatusPage };

  Kind kind = Kind::kUpdate;
  std::string name;  // Unique within the incident. For kTask, it is the task's id.
  crdt::WallTime since;
  std::chrono::seconds delay;  // Zero turns it off.
  int rounds = 3;              // Each takes twice as long as the one before.
  std::string url{};           // For kStatusPage.

  // Returns when each round is due.
  [[nodiscard]] std::vector<crdt::WallTime> times(const Incident& incident) const;
};

// Returns the time after which a status update is overdue, or zero for never.
[[nodiscard]] std::chrono::seconds update_interval(const crdt::Document& document,
                                                   const Settings& settings);
// Returns none unless the incident is open.
[[nodiscard]] std::vector<Reminder> reminders_of(const crdt::Document& document,
                                                 const Incident& incident,
                                                 const Settings& settings);
// Returns when the lead of a resolved incident is to be reminded of its postmortem, if at all.
[[nodiscard]] std::optional<crdt::WallTime> postmortem_due(const crdt::Document& document,
                                                           const Incident& incident,
                                                           const Settings& settings,
                                                           const ReviewSettings& reviews);

}  // namespace slack::incident
