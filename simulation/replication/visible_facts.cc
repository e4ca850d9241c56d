#include "simulation/replication/visible_facts.h"

#include <utility>
#include <vector>

#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/vocabulary/home.h"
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

void add_field_facts(const std::string& place, const crdt::Document& document, VisibleFacts& to) {
  using incident::FieldKind;
  const auto& settings = incident::Settings::standard();
  for (const crdt::Leaf& leaf : document.fragment({}).fresh) {
    const auto id = incident::FieldId::from_path(leaf.path);
    if (!id || id->kind < FieldKind::kDeclared || id->kind > FieldKind::kUpdate) continue;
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
  if (key.starts_with(slack::kSharedKeyPrefix)) {
    return opaque_facts("Setting `" + key.substr(slack::kSharedKeyPrefix.size()) + "`", document);
  }
  if (key.starts_with(slack::persona::kUserKeyPrefix)) {
    return opaque_facts("Personas of " + incident::mention(key.substr(key.rfind('/') + 1)),
                        document);
  }
  return {};
}

}  // namespace simulation
