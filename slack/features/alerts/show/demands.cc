#include "slack/features/alerts/show/demands.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/change/channel_request.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/playbooks.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/features/alerts/show/episodes.h"

namespace slack::alerts {
namespace {

bool is_set_by_person(const crdt::Document& document, const FieldId& id) {
  return std::ranges::any_of(document.at(id.path()), [](const crdt::Leaf& leaf) {
    return !is_alert_source(leaf.origin.author);
  });
}

// The declaration keeps its rank, which is the incident's start. read_field() makes it yield.
void lower_ranks(Draft& draft) {
  for (const Event& event : draft.activity().events) {
    const auto field = event.field();
    if (!field || is_task_field(field->kind) || field->kind == FieldKind::kDeclared) continue;
    draft.edit().write_with_timestamp(field->path(), event.after, crdt::kCreationTimestamp,
                                      draft.edit().origin());
  }
}

void run_rule(Draft& draft, const Rule& rule) {
  const auto is_free = [&](const FieldId& id) { return !is_set_by_person(draft.document(), id); };
  // Appointing someone who has left would refuse the whole draft.
  const auto& has_left = draft.situation().has_left;
  if (!rule.lead.empty() && is_free({FieldKind::kLead}) && !has_left(rule.lead))
    set_incident(draft, {.lead = rule.lead});
  for (const auto& [role, user] : rule.roles) {
    if (is_free({FieldKind::kRole, {}, role}) && !has_left(user)) set_role(draft, {role, user});
  }
  if (!rule.playbook.empty() && is_free({FieldKind::kPlaybook, {}, rule.playbook})) {
    run_playbook(draft, {rule.playbook}, "an alert rule names it");
  }
}

}  // namespace

bool is_more_severe(const Settings& settings, std::string_view a, std::string_view b) {
  return settings.severity_position(a) < settings.severity_position(b);
}

std::string highest_severity(const Settings& settings, const Episode& episode) {
  std::string highest;
  for (const auto& [id, firing] : episode.firings) {
    if (firing.demand && is_more_severe(settings, firing.demand->severity, highest)) {
      highest = firing.demand->severity;
    }
  }
  return highest;
}

void write_opening(Draft& draft, const std::string& title, const Demand& demand) {
  const Rule& rule = demand.rule;
  SetIncident change{.title = title};
  if (!demand.severity.empty()) change.severity = demand.severity;
  set_incident(draft, change);
  run_rule(draft, rule);
  follow_playbooks(draft);
  request_channel(draft, rule.is_private,
                  {rule.workspace == kDefaultWorkspace ? "" : rule.workspace});
  add_seen_flag(draft.edit(), kOpeningFlag);
  if (demand.has_service) draft.edit().write(kFollowsAlertsPath, "");
  if (!crdt::injected(crdt::Bug::kOpeningOverwritesEdits)) lower_ranks(draft);
}

void write_escalation(Draft& draft, const Demand& demand, bool runs_rule) {
  const FieldId severity{FieldKind::kSeverity};
  if (is_more_severe(draft.settings(), demand.severity, draft.value(severity)) &&
      !is_set_by_person(draft.document(), severity)) {
    change_field(draft, severity, demand.severity);
  }
  if (runs_rule) run_rule(draft, demand.rule);
  // The rule's people cannot join a private channel by themselves. The request invites them.
  if (runs_rule && demand.rule.is_private && draft.document().at(kWantedPath).empty()) {
    request_channel(draft, true);
  }
  follow_playbooks(draft);
  lower_ranks(draft);
}

void write_inheritance(Draft& draft, const Inheritance& inherited) {
  if (!inherit(draft.edit(), inherited)) return;
  follow_playbooks_now(draft);
  lower_ranks(draft);
}

void settle_severity(crdt::Edit& edit, const Settings& settings, std::string_view severity) {
  const FieldId id{FieldKind::kSeverity};
  const crdt::Document::Siblings stored = edit.document().at(id.path());
  if (stored.empty() || is_set_by_person(edit.document(), id)) return;
  for (const crdt::Leaf& leaf : stored) {
    if (is_more_severe(settings, leaf.value, severity)) severity = leaf.value;
  }
  const auto differs = [&](const crdt::Leaf& leaf) { return leaf.value != severity; };
  if (!is_more_severe(settings, severity, "") || std::ranges::none_of(stored, differs)) return;
  edit.write_with_timestamp(id.path(), std::string(severity), crdt::kCreationTimestamp,
                            stored.front().origin);
}

}  // namespace slack::alerts
