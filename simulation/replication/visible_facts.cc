#include "simulation/replication/visible_facts.h"

#include <utility>
#include <vector>

#include "crdt/document/path.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/vocabulary/home.h"
#include "slack/domain/oncall/absences.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/oncall/overrides.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/oncall/swaps.h"
#include "slack/domain/status/public_incident.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/settings.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/workspace/persona/model/user.h"

namespace simulation {
namespace {

namespace incident = slack::incident;

std::string mentions_of(std::vector<std::string> people) {
  for (std::string& person : people) person = incident::mention(person);
  return incident::listed(people);
}

std::string task_state_text(const incident::Task& task) {
  if (task.removed) return "removed";
  const auto& statuses = incident::StatusSet::standard();
  std::string text(task.status_name(statuses));
  if (text == statuses.initial().name) text = "open";
  std::vector<std::string> details;
  if (!task.assignees().empty()) details.push_back(mentions_of(task.assignees()));
  if (!task.due.empty()) details.push_back("due " + std::string(task.due));
  if (task.in_conflict()) details.emplace_back("in conflict");
  for (const std::string& detail : details) text.append(" (").append(detail).append(")");
  return text;
}

std::string answer_state_text(const incident::Answer& answer) {
  using Kind = incident::Answer::Kind;
  const std::string by = " by " + incident::mention(answer.by);
  switch (answer.kind) {
    case Kind::kAcknowledge:
      return "acknowledged" + by;
    case Kind::kSnooze:
      return "snoozed" + by;
    case Kind::kEscalate:
      return "escalated" + by;
    case Kind::kReassign:
      return "reassigned" + by;
    case Kind::kUnacknowledge:
      return "unacknowledged" + by;
    case Kind::kCancel:
      break;
  }
  return "canceled" + by;
}

void add_page_facts(const std::string& place, const crdt::Document& document, VisibleFacts& to) {
  for (const incident::Page& page : incident::read_pages(document)) {
    std::string subject = "Page for " + incident::EntryNames().target(page.start.target);
    if (!page.start.text.empty()) subject.append(" ").append(incident::in_quotes(page.start.text));
    std::string state = page.waiting() ? "unanswered" : "stopped";
    if (const auto answer = page.latest_answer()) state = answer_state_text(*answer);
    if (!page.people().empty()) {
      state.append(" (paged ").append(mentions_of(page.people())).append(")");
    }
    to[incident::page_root(page.id)] = {place, std::move(subject), std::move(state)};
  }
}

bool is_described_field(incident::FieldKind kind) {
  using enum incident::FieldKind;
  return (kind >= kDeclared && kind <= kUpdate) || kind == kSection || kind == kReview ||
         (kind >= kStarted && kind <= kMark);
}

void add_field_facts(const std::string& place, const crdt::Document& document, VisibleFacts& to) {
  using incident::FieldKind;
  const auto& settings = incident::Settings::standard();
  for (const crdt::Leaf& leaf : document.fragment({}).fresh) {
    const auto id = incident::FieldId::from_path(leaf.path);
    if (!id || !is_described_field(id->kind)) continue;
    const incident::Field field = incident::read_field(document, leaf.path);
    const auto phrase = [&](std::string_view value) -> std::string {
      if (id->kind == FieldKind::kDeclared)
        return value == incident::kOn ? "declared" : "not declared";
      return value.empty() ? "not set" : incident::value_phrase(*id, value, settings);
    };
    to[leaf.path] = {
        place, id->kind == FieldKind::kDeclared ? "Incident" : incident::field_phrase(*id, ""),
        phrase(field.value()).append(field.in_conflict() ? " (in conflict)" : ""),
        phrase(incident::initial_value(id->kind, settings.statuses))};
  }
}

VisibleFacts facts_of_home(const incident::Home& home, const crdt::Document& document) {
  VisibleFacts facts;
  if (home.is_service()) {
    add_page_facts(home.service(), document, facts);
    return facts;
  }
  const auto channel = incident::read_incident(document, home.as_incident()).channel;
  const std::string place = channel ? channel->numbered(1).channel : "";
  for (const incident::Task& task : incident::read_tasks(document).tasks) {
    facts[crdt::concat(incident::kTask, "/", task.id)] = {
        place, crdt::concat("#", task.label(), " ", incident::excerpt(task.markup())),
        task_state_text(task)};
  }
  add_field_facts(place, document, facts);
  add_page_facts(place, document, facts);
  return facts;
}

VisibleFacts facts_of_alert(const slack::alerts::AlertRecord& record) {
  using slack::alerts::AlertState;
  if (!record.details || record.listings.empty()) return {};
  std::string state = record.state() == AlertState::kResolved ? "resolved" : "closed";
  if (record.state() == AlertState::kFiring) {
    const auto* answer = record.latest_answer();
    state = answer == nullptr ? "firing" : answer_state_text(answer->given);
  }
  return {{"", {"", "Alert " + slack::alerts::alert_name(record.details->alert), state}}};
}

// The subjects of shifts, absences, windows and public updates are worded as in Onlooker.
VisibleFact period_fact(std::string subject, const auto& period) {
  return {"", std::move(subject),
          period.end <= period.start ? "canceled"
                                     : crdt::concat("from ", slack::absolute_time(period.start),
                                                    " until ", slack::absolute_time(period.end))};
}

VisibleFacts facts_of_schedule(const std::string& name, const crdt::Document& document) {
  const auto subject = [&](const char* what, const std::string& person) {
    return crdt::concat("The ", what, " of ", person.empty() ? "nobody" : incident::mention(person),
                        " in ", name);
  };
  VisibleFacts facts;
  for (const slack::oncall::Override& one : slack::oncall::stored_overrides(document))
    facts[crdt::child_path("o", one.id)] = period_fact(subject("shift", one.person), one);
  for (const slack::oncall::Swap& one : slack::oncall::stored_swaps(document))
    facts[crdt::child_path("s", one.id)] = period_fact(subject("offered shift", one.person), one);
  return facts;
}

VisibleFacts facts_of_absences(const std::string& person, const crdt::Document& document) {
  VisibleFacts facts;
  crdt::for_each_below(document, "away", [&](const auto& path, auto, std::string_view) {
    facts[std::string(path)] =
        period_fact("The absence of " + incident::mention(person),
                    slack::unpack<slack::oncall::Absence>(document.winner(path)->value));
  });
  return facts;
}

VisibleFacts facts_of_windows(const crdt::Document& document) {
  const slack::AppSettings unused{};
  const auto read = [&](const std::string&) -> crdt::Result<crdt::Document> { return document; };
  const slack::oncall::Maintenance maintenance({{}, unused, {}, read, {}}, {}, {});
  VisibleFacts facts;
  for (const slack::oncall::Window& window : maintenance.windows()) {
    facts[crdt::child_path("w", window.id)] = period_fact(
        "The maintenance of " + slack::escape(slack::oncall::scope_text(window)), window);
  }
  return facts;
}

VisibleFacts facts_of_public_incident(const std::string& id, const crdt::Document& document) {
  if (id.size() != slack::status_page::kPublicIdChars) return {};
  const auto published = slack::status_page::read_public_incident(document, id);
  if (!published.exists()) return {};
  return {{"",
           {"", "The public update",
            published.is_shown() ? incident::in_quotes(slack::escape(published.latest().body))
                                 : "withdrawn"}}};
}

VisibleFacts opaque_facts(std::string subject, const crdt::Document& document) {
  std::uint64_t hash = 0;
  for (const crdt::Leaf& leaf : document.fragment({}).fresh) hash += crdt::hash_of(leaf);
  VisibleFact fact{"", std::move(subject), std::to_string(hash)};
  fact.is_opaque = true;
  return {{"", std::move(fact)}};
}

}  // namespace

VisibleFacts visible_facts(const std::string& key, const crdt::Document& document) {
  if (document.empty()) return {};
  if (const auto home = incident::Home::from_key(key); home && home->pages_key() == key) {
    return facts_of_home(*home, document);
  }
  if (slack::alerts::is_record_key(key)) {
    return facts_of_alert(slack::alerts::read_record(key, document));
  }
  const std::string name = key.substr(key.rfind('/') + 1);
  if (slack::documents::kSchedule.has(key)) return facts_of_schedule(name, document);
  if (key == slack::oncall::person_key(name)) return facts_of_absences(name, document);
  if (key == slack::documents::kMaintenance.prefix) return facts_of_windows(document);
  if (key == slack::documents::kPublicIncident.key(name))
    return facts_of_public_incident(name, document);
  if (slack::documents::kShared.has(key)) {
    return opaque_facts("Setting `" + key.substr(slack::documents::kShared.prefix.size()) + "`",
                        document);
  }
  if (slack::documents::kPersonas.has(key)) {
    return opaque_facts("Personas of " + incident::mention(name), document);
  }
  return {};
}

}  // namespace simulation
