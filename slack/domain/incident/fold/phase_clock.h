// An ordered fold that measures how long an incident stays in each phase.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "slack/base/text/calendar.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/incident.h"

namespace slack::incident {

// An unbroken stay in one phase other than "resolved".
struct Stint {
  std::string phase;
  crdt::WallTime begin;
  crdt::WallTime end;
};

// When the event happened. The time of the present resolution can have been corrected.
[[nodiscard]] inline crdt::WallTime corrected_time(const Incident& incident,
                                                   const Activity& activity, const Event& event) {
  if (event.type == EventType::kNoteAdded) return parse_rfc3339(event.at).value_or(activity.time);
  const bool resolves = event.type == EventType::kResolved && incident.resolved() &&
                        activity.request == incident.resolved_in;
  return resolves ? incident.resolved_at : activity.time;
}

class PhaseClock {
 public:
  // Times are clamped so that stints never overlap and lie between the two arguments.
  PhaseClock(crdt::WallTime start, crdt::WallTime end)
      : since_(std::chrono::floor<std::chrono::seconds>(start)), end_(end) {}

  [[nodiscard]] const std::string& phase() const { return phase_; }

  // Takes the events in their order. Returns the stint that this one ends.
  [[nodiscard]] std::optional<Stint> advance(crdt::WallTime time, const Event& event) {
    const bool changes_phase = event.type == EventType::kPhaseChanged ||
                               event.type == EventType::kResolved ||
                               event.type == EventType::kReopened;
    if (!changes_phase || event.after == phase_) return std::nullopt;
    return enter(event.after, time);
  }

  // Ends the current stint at `end`.
  [[nodiscard]] std::optional<Stint> finish() { return enter(std::string(kResolved), end_); }

 private:
  std::optional<Stint> enter(std::string phase, crdt::WallTime time) {
    time = std::max(std::min(time, end_), since_);
    Stint stint{std::exchange(phase_, std::move(phase)), std::exchange(since_, time), time};
    return stint.phase == kResolved ? std::nullopt : std::optional(std::move(stint));
  }

  std::string phase_{kInvestigating};
  crdt::WallTime since_;
  crdt::WallTime end_;
};

}  // namespace slack::incident
