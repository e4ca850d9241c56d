#include "slack/features/api/render.h"

#include <array>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/model/click.h"
#include "slack/domain/incident/model/firing_alerts.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/model/reminders.h"
#include "slack/domain/incident/render/merge_report.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/render/task_lines.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/people/person_json.h"

namespace slack::api {
namespace {

// Indexed by Answer::Kind.
constexpr std::array<std::string_view, 6> kAnswerKindNames{
    "acknowledged", "snoozed", "escalated", "reassigned", "unacknowledged", "canceled"};

std::string field_version(const crdt::Document& document, const FieldId& id) {
  return encode(version_of(document, id.path()));
}

std::string_view state_name(IncidentState state) {
  if (state == IncidentState::kOpen) return "open";
  return state == IncidentState::kResolved ? "resolved" : "undeclared";
}

}  // namespace

std::string choice_of(const crdt::Leaf& leaf) { return encode(FieldVersion{leaf.dot}); }

nlohmann::json ticket_json(const Ticket* ticket) {
  if (ticket == nullptr) return nullptr;
  const Ticket::State state = ticket->state();
  const bool is_created = state == Ticket::State::kCreated;
  nlohmann::json links = nlohmann::json::array();
  for (const TicketLink& link : ticket->links)
    links.push_back({{"url", link.url}, {"name", link.name}});
  return {{"state", is_created                         ? "created"
                    : state == Ticket::State::kRefused ? "refused"
                                                       : "waiting"},
          {"reason", text_or_null(ticket->failure && !is_created ? ticket->failure->reason : "")},
          {"links", std::move(links)}};
}

std::string Renderer::service(const std::string& name) {
  users::SharedReader reader(users::view_of(context_));
  return name.empty() ? name : oncall::present_name(reader, oncall::kServiceKeys, name);
}

void Renderer::add_routine(nlohmann::json& out, const crdt::Document& document) {
  const Routine routine = read_routine(document);
  out["links"] = out["invited"] = nlohmann::json::array();
  for (const PresetLink& link : routine.links)
    out["links"].push_back({{"title", link.title}, {"url", link.url}});
  for (const auto& [user, run] : routine.invited) out["invited"].push_back(person(user));
  out["update_every_minutes"] =
      std::chrono::ceil<std::chrono::minutes>(update_interval(document, settings_)).count();
}

NameOf Renderer::names_in(const IncidentSummary& summary) {
  names_.set(summary.channel, summary.channel_name);
  return std::ref(names_);
}

std::string Renderer::text(std::string_view markup) {
  return to_named_lines(markup, std::ref(names_));
}

std::string Renderer::reply(std::string_view markup) {
  return to_plain_reply(markup, std::ref(names_));
}

std::string Renderer::edited_markup(std::string_view plain, std::string_view stored) {
  return markup_from_plain(plain, stored, std::ref(names_));
}

nlohmann::json Renderer::person(std::string_view id) { return users::person_json(id, names_); }

nlohmann::json Renderer::people(std::string_view joined) {
  nlohmann::json out = nlohmann::json::array();
  for (const std::string& user : split_names(joined)) out.push_back(person(user));
  return out;
}

std::string Renderer::line(std::string_view markup) {
  return to_named_text(markup, std::ref(names_));
}

nlohmann::json Renderer::summary(std::string_view id, const IncidentSummary& summary) {
  nlohmann::json out = {
      {"id", id},
      {"title", summary.title.empty() ? "Untitled incident" : text(summary.title)},
      {"state", state_name(summary.state)},
      {"phase", text_or_null(summary.phase)},
      {"severity", nullptr},
      {"lead", person(summary.lead)},
      {"service", text_or_null(service(summary.service))},
      {"labels", summary.labels},
      {"private", summary.privacy != Privacy::kPublic},
      {"channel", nullptr},
      {"started_at", timestamp_text(summary.started)},
      {"resolved_at", nullptr},
      {"updated_at", timestamp_text(summary.updated)},
      {"open_tasks", summary.open_tasks},
      {"total_tasks", summary.total_tasks},
      {"conflict_count", summary.conflicts},
      {"paging", people(summary.paging)},
      {"paging_since",
       text_or_null(summary.paging.empty() ? "" : timestamp_text(summary.last_paged))},
      {"mark", text_or_null(Mark::from_value(summary.mark).kind)},
      {"duplicate_of", text_or_null(Mark::from_value(summary.mark).original)}};
  if (!summary.severity.empty()) {
    out["severity"] = {{"name", summary.severity},
                       {"label", settings_.severity_label(summary.severity)}};
  }
  if (!summary.channel.empty()) {
    out["channel"] = {{"id", summary.channel}, {"name", text_or_null(summary.channel_name)}};
  }
  if (summary.state == IncidentState::kResolved)
    out["resolved_at"] = timestamp_text(summary.resolved);
  return out;
}

nlohmann::json Renderer::task(const crdt::Document& document, const Task& task) {
  const std::string id(task.id);
  nlohmann::json assignees = nlohmann::json::array();
  for (const std::string& user : task.assignees()) assignees.push_back(person(user));
  return {{"id", id},
          {"number", task.label()},
          {"text", text(task.markup())},
          {"status", task.status_name(settings_.statuses)},
          {"finished", task.finished(settings_.statuses)},
          {"removed", task.removed},
          {"assignees", std::move(assignees)},
          {"created_at", timestamp_text(crdt::WallTime(task.header.created))},
          {"due", text_or_null(task.due)},
          {"role", text_or_null(unpack<RoleTask>(task.role).role)},
          {"ticket", ticket_json(task.ticket.get())},
          {"versions",
           {{"text", field_version(document, {FieldKind::kText, id})},
            {"status", field_version(document, {FieldKind::kStatus, id})}}}};
}

nlohmann::json Renderer::conflict(const crdt::Document& document, const Conflict& conflict) {
  const FieldId& id = conflict.id;
  const auto owner = id.task.empty() ? std::nullopt : find_task(document, id.task);
  std::vector<const crdt::Leaf*> leaves{conflict.field.shown};
  leaves.insert(leaves.end(), conflict.field.rivals.begin(), conflict.field.rivals.end());
  nlohmann::json values = nlohmann::json::array();
  for (const crdt::Leaf* leaf : leaves) {
    const std::string value = value_of(document, id, *leaf);
    const bool literal = id.kind == FieldKind::kText || id.kind == FieldKind::kTitle ||
                         id.kind == FieldKind::kStatus;
    const std::string phrase = conflict_phrase(owner ? &*owner : nullptr, id, value, settings_);
    values.push_back({{"choice", choice_of(*leaf)},
                      {"text", text(literal ? value : phrase)},
                      {"by", person(leaf->origin.author)},
                      {"at", timestamp_text(time_of(leaf->timestamp))},
                      {"shown", leaf == conflict.field.shown}});
  }
  std::string label = text(field_phrase(id, owner ? owner->label() : ""));
  if (owner && id.kind != FieldKind::kDue) {
    label += id.kind == FieldKind::kText     ? " text"
             : id.kind == FieldKind::kStatus ? " status"
                                             : " assignee";
  }
  return {{"field", id.path()},
          {"label", std::move(label)},
          {"task", text_or_null(id.task)},
          {"version", field_version(document, id)},
          {"values", std::move(values)}};
}

nlohmann::json Renderer::merge_items(const LoadedIncident& loaded) {
  nlohmann::json items = nlohmann::json::array();
  for (const MergeItem& item : merge_report(context_, loaded.id, loaded.document, settings_)) {
    if (item.kind == MergeItem::Kind::kConflict) continue;  // Those have a list of their own.
    nlohmann::json choices = nlohmann::json::array();
    for (const Offer& offer : item.offers) choices.push_back(offer.label);
    items.push_back(
        {{"id", to_string(item.id)}, {"text", text(item.text)}, {"choices", std::move(choices)}});
  }
  return items;
}

nlohmann::json Renderer::incident(const LoadedIncident& loaded, std::optional<crdt::WallTime> at) {
  const crdt::Document& document = loaded.document;
  const Incident incident = read_incident(document, loaded.id);
  names_.set(loaded.summary.channel, loaded.summary.channel_name);
  nlohmann::json out = summary(loaded.id.name(), loaded.summary);
  out["version"] = version_text(loaded.version);
  out["at"] = text_or_null(at ? timestamp_text(*at) : "");
  out["declared_at"] = text_or_null(incident.declared ? timestamp_text(incident.declared_at) : "");
  out["detected_at"] =
      text_or_null(incident.detected_at ? timestamp_text(*incident.detected_at) : "");
  out["declared_by"] = person(incident.declared_by);
  out["channel_error"] =
      text_or_null(incident.channel ? "" : read_field(loaded.notices, kRefusedPath).value());
  out["postmortem"] = {{"state", postmortem_state(document)},
                       {"conflicts", sections_in_conflict(document)}};
  out["call_url"] = text_or_null(incident.call);
  out["paged_nobody"] = !at && has_paged_nobody(document, incident, settings_);
  add_routine(out, document);
  out["latest_update"] = nullptr;
  if (!incident.update.value().empty()) {
    out["latest_update"] = {{"text", text(incident.update.value())},
                            {"by", person(incident.update.shown->origin.author)},
                            {"at", timestamp_text(incident.update.time())}};
  }
  out["versions"] = {{"title", field_version(document, {FieldKind::kTitle})},
                     {"severity", field_version(document, {FieldKind::kSeverity})},
                     {"lead", field_version(document, {FieldKind::kLead})},
                     {"phase", field_version(document, {FieldKind::kPhase})}};
  for (const char* list : {"roles", "participants", "tasks", "conflicts"}) {
    out[list] = nlohmann::json::array();
  }
  for (const auto& [role, user] : incident.roles) {
    out["roles"].push_back({{"name", role}, {"person", person(user)}});
  }
  for (const std::string& user : participants_of(document, incident)) {
    out["participants"].push_back(person(user));
  }
  const TaskList list = read_tasks(document);
  for (const Task& one : list.tasks) {
    if (!at || crdt::WallTime(one.header.created) <= *at)
      out["tasks"].push_back(task(document, one));
  }
  for (const Conflict& one : at ? std::vector<Conflict>() : open_conflicts(document)) {
    out["conflicts"].push_back(conflict(document, one));
  }
  out["merge_report"] = at ? nlohmann::json::array() : merge_items(loaded);
  const FiringAlerts firing = at ? FiringAlerts() : read_firing_alerts(document);
  out["firing_alerts"] = firing.count;
  out["unattended_alerts"] = firing.unattended;
  out["storm"] = is_storm_summary(document);
  out["pages"] = nlohmann::json::array();
  for (const Page& one : at ? std::vector<Page>() : read_pages(document)) {
    out["pages"].push_back(page(one));
  }
  return out;
}

nlohmann::json Renderer::page(const Page& page) {
  const char* state = page.exhausted ? "unanswered" : "escalating";
  if (page.hold) state = "held";
  if (page.stopped) state = "stopped";
  if (!page.acknowledgements.empty()) state = "acknowledged";
  const std::string& target = page.start.target;
  nlohmann::json out = {{"id", page.id},
                        {"state", state},
                        {"policy", text_or_null(PersonId(target).is_person() ? "" : target)},
                        {"started_at", timestamp_text(page.start.at)},
                        {"started_by", person(page.start.by)},
                        {"people", nlohmann::json::array()},
                        {"acknowledgements", nlohmann::json::array()}};
  for (const std::string& user : page.people()) out["people"].push_back(person(user));
  for (const Acknowledgement& one : page.acknowledgements) {
    out["acknowledgements"].push_back({{"by", person(one.by)}, {"at", timestamp_text(one.at)}});
  }
  out["answer"] = nullptr;
  if (const std::optional<Answer> answer = page.latest_answer()) {
    const bool pauses = answer->mutes() && answer->duration.count() > 0;
    out["answer"] = {
        {"kind", kAnswerKindNames.at(static_cast<std::size_t>(answer->kind))},
        {"by", person(answer->by)},
        {"at", timestamp_text(answer->at)},
        {"until", text_or_null(pauses ? timestamp_text(answer->at + answer->duration) : "")}};
  }
  return out;
}

}  // namespace slack::api
