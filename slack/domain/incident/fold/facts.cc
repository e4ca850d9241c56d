#include "slack/domain/incident/fold/facts.h"

#include <algorithm>
#include <utility>

#include "slack/domain/incident/model/labels.h"
#include "slack/domain/incident/vocabulary/alert_source.h"

namespace slack::incident {
namespace {

std::string_view person_of(const Activity& activity, const Event& event) {
  using enum EventType;
  const bool assigns = event.type == kTaskAssigned || event.type == kTaskUnassigned;
  if (assigns && !event.subject.empty()) return event.subject;
  return event.type == kLeadChanged || event.type == kRoleChanged ? event.after : activity.actor;
}

std::string_view fact_value(const Event& event) {
  using enum EventType;
  switch (event.type) {
    case kTaskStatusChanged:
    case kTaskFinished:
    case kTaskReopened:
    case kSeverityChanged:
    case kPhaseChanged:
    case kResolved:
    case kReopened:
      return event.after;
    case kTaskAdded:
    case kRoleChanged:
    case kPlaybookApplied:
    case kPlaybookWithdrawn:
      return event.subject;
    default:
      return {};
  }
}

// Whether the event shows that a person has taken up the incident.
bool acknowledges(const Activity& activity, const Event& event) {
  using enum EventType;
  if (is_alert_source(activity.actor)) return false;
  if (event.type == kLeadChanged || event.type == kRoleChanged) return !event.after.empty();
  if (event.type == kTaskAssigned) {
    return !std::ranges::contains(activity.events, kPlaybookApplied, &Event::type);
  }
  return event.type == kUpdatePosted || event.type == kPhaseChanged;
}

}  // namespace

FactFold::FactFold(const crdt::Document& document, const ChannelId& id, OnFact on_fact)
    : name_(id.name()),
      incident_(read_incident(document, id)),
      tasks_(document),
      on_fact_(std::move(on_fact)),
      phases_(incident_.started_at,
              incident_.resolved() ? incident_.resolved_at : crdt::WallTime::max()) {
  for (auto& [name, value] : read_labels(document)) labels_.emplace(name, std::move(value));
}

Fact FactFold::fact_at(std::string_view type, crdt::WallTime time) const {
  Fact fact{type, unix_seconds(time), name_, incident_.severity.value()};
  fact.service = incident_.service;
  fact.labels = &labels_;
  const std::int64_t declared = unix_seconds(incident_.declared_at);
  if (incident_.declared && fact.time >= declared) {
    fact.phase = phases_.phase();
    fact.since_declared = fact.time - declared;
  }
  const std::int64_t started = unix_seconds(incident_.started_at);
  if (incident_.declared && fact.time >= started) fact.since_started = fact.time - started;
  return fact;
}

void FactFold::add(const Activity& activity) {
  if (!incident_.mark.kind.empty()) return;
  severities_.add(activity);
  for (const Event& event : activity.events) {
    const crdt::WallTime time = corrected_time(incident_, activity, event);
    Fact fact = fact_at(name_of(event.type), time);
    fact.actor = activity.actor;
    fact.person = person_of(activity, event);
    fact.value = fact_value(event);
    fact.task = tasks_.find(event);
    if (fact.task != nullptr) {
      fact.task_age = std::max<std::int64_t>(0, fact.time - fact.task->header.created.count());
    }
    on_fact_(fact);
    saw_declaration_ |= incident_.declared && event.type == EventType::kDeclared;
    if (saw_declaration_ && fact.since_declared && !acknowledged_ &&
        acknowledges(activity, event)) {
      acknowledged_ = true;
      fact.type = kAcknowledged;
      on_fact_(fact);
    }
    emit(phases_.advance(time, event));
  }
}

// The last phase of an open incident has no length yet.
void FactFold::finish() {
  if (incident_.resolved()) emit(phases_.finish());
}

void FactFold::emit(const std::optional<Stint>& stint) {
  if (!stint || !saw_declaration_) return;
  Fact fact = fact_at(kPhaseEnded, stint->end);
  fact.phase = stint->phase;
  fact.duration = fact.time - unix_seconds(stint->begin);
  on_fact_(fact);
}

}  // namespace slack::incident
