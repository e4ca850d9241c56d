// The durations that a postmortem reports.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include "slack/domain/incident/fold/phase_clock.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/tasks.h"

namespace slack::incident {

using Duration = crdt::WallClock::duration;

// From the start to the resolution, or to `now` while the incident is open.
[[nodiscard]] inline Duration incident_duration(const Incident& incident, crdt::WallTime now) {
  const crdt::WallTime end = incident.resolved() ? incident.resolved_at : now;
  return std::max(end - incident.started_at, Duration::zero());
}

// The time spent in each phase other than "resolved". REQUIRES a declared incident.
[[nodiscard]] inline std::map<std::string, Duration> phase_durations(const Incident& incident,
                                                                     const History& history,
                                                                     crdt::WallTime now) {
  std::map<std::string, Duration> durations;
  const auto add = [&](const std::optional<Stint>& stint) {
    if (stint) durations[stint->phase] += stint->end - stint->begin;
  };
  PhaseClock clock(incident.started_at, incident.started_at + incident_duration(incident, now));
  for (const Activity& activity : history) {
    for (const Event& event : activity.events) {
      add(clock.advance(corrected_time(incident, activity, event), event));
    }
  }
  add(clock.finish());
  return durations;
}

// When a finished task was finished.
[[nodiscard]] inline std::optional<crdt::WallTime> finished_at(const Task& task,
                                                               const StatusSet& statuses) {
  if (!task.finished(statuses)) return std::nullopt;
  return std::max(task.status.time(), crdt::WallTime(task.header.created));
}

}  // namespace slack::incident
