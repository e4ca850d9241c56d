// The durations that a postmortem reports.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "slack/incident/model/history.h"
#include "slack/incident/model/incident.h"
#include "slack/incident/model/tasks.h"

namespace slack::incident {

using Duration = crdt::WallClock::duration;

// From the declaration to the resolution, or to `now` while the incident is open.
[[nodiscard]] inline Duration incident_duration(const Incident& incident, crdt::WallTime now) {
  const crdt::WallTime end = incident.resolved() ? incident.phase.time() : now;
  return std::max(end - incident.declared_at, Duration::zero());
}

// The time spent in each phase other than "resolved". REQUIRES a declared incident.
[[nodiscard]] inline std::map<std::string, Duration> phase_durations(const Incident& incident,
                                                                     const History& history,
                                                                     crdt::WallTime now) {
  std::map<std::string, Duration> durations;
  std::string phase(kInvestigating);
  crdt::WallTime since = std::chrono::floor<std::chrono::seconds>(incident.declared_at);
  const crdt::WallTime end = incident.declared_at + incident_duration(incident, now);
  const auto leave_at = [&](crdt::WallTime time) {
    time = std::max(std::min(time, end), since);
    if (phase != kResolved) durations[phase] += time - since;
    since = time;
  };
  for (const Activity& activity : history) {
    for (const Event& event : activity.events) {
      const auto field = event.field();
      if (activity.command || !field || field->kind != FieldKind::kPhase) continue;
      leave_at(activity.time);
      phase = event.after;
    }
  }
  leave_at(end);
  return durations;
}

// When a finished task was finished.
[[nodiscard]] inline std::optional<crdt::WallTime> finished_at(const Task& task,
                                                               const StatusSet& statuses) {
  if (!task.finished(statuses)) return std::nullopt;
  return std::max(task.status.time(), crdt::WallTime(task.core.created));
}

}  // namespace slack::incident
