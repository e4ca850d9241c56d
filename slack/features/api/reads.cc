#include "slack/features/api/reads.h"

#include <algorithm>
#include <set>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/fold/rewind.h"
#include "slack/domain/incident/render/moments.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/people_list.h"
#include "slack/features/api/inputs.h"
#include "slack/features/api/render.h"
#include "slack/runtime/feature/documents.h"

namespace slack::api {
namespace {

constexpr std::size_t kPeopleReadMax = 10'000;  // Tens of milliseconds of work.
constexpr std::size_t kPeopleListedMax = 50;

}  // namespace

RouteResponse get_incident(const ApiRequest& call) {
  const Inputs in(call);
  const auto at = Inputs::time(in["at"]);
  if (auto refusal = in.refusal()) return *refusal;
  auto incident = open_incident(call);
  if (!incident) return incident.error();
  if (at) {
    const auto history = history_for(call, *incident);
    if (!history) return history.error();
    if (const auto start = history_start(call.context, incident->id, *history); *at < start) {
      return error_response(422, "the history begins at " + absolute_time(start));
    }
    const crdt::WallTime started = incident->summary.started;
    incident->document = rewind(incident->document, *history, *at);
    incident->summary =
        summarize(incident->id, incident->document, incident->notices, call.settings.statuses);
    incident->summary.started = started;
    incident->summary.updated = std::min(incident->summary.updated, *at);
    incident->summary.conflicts = 0;
  }
  return json_response(Renderer(call.context, call.settings).incident(*incident, at));
}

RouteResponse get_tasks(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  return json_response(
      {{"tasks", Renderer(call.context, call.settings).incident(*incident)["tasks"]}});
}

RouteResponse get_timeline(const ApiRequest& call) {
  const auto loaded = open_incident(call);
  if (!loaded) return loaded.error();
  const auto history = history_for(call, *loaded);
  if (!history) return history.error();
  const Incident incident = read_incident(loaded->document, loaded->id);
  const TaskList tasks = read_tasks(loaded->document);
  Renderer render(call.context, call.settings);
  const NameOf names = render.names_in(loaded->summary);
  nlohmann::json timeline = nlohmann::json::array();
  for (const Moment& moment :
       moments_of({loaded->document, incident, *history}, {.settings = call.settings,
                                                           .task = task_lookup(tasks),
                                                           .note_chars_max = kTextCharsMax,
                                                           .entries = EntryNames(call.context)})) {
    timeline.push_back({{"id", moment.id},
                        {"key_event", is_key_event(loaded->document, moment)},
                        {"at", timestamp_text(moment.time)},
                        {"text", to_prose_lines(moment.text, names_in_moment(moment, names))},
                        {"type", name_of(moment.type)},
                        {"actor", render.person(moment.actor)}});
    if (moment.note_id.empty()) continue;
    timeline.back()["note"] = {{"id", moment.note_id}, {"text", render.text(moment.note_text)}};
  }
  return json_response({{"timeline", std::move(timeline)}});
}

RouteResponse get_settings(const ApiRequest& call) {
  nlohmann::json out = {{"phases", kPhases}, {"playbooks", nlohmann::json::array()}};
  for (const Status& status : call.settings.statuses.all()) {
    out["statuses"].push_back({{"name", status.name}, {"finished", status.finished}});
  }
  for (const Severity& severity : call.settings.severities) {
    out["severities"].push_back({{"name", severity.name}, {"label", severity.label}});
  }
  for (const Playbook& playbook : read_playbooks(call.context))
    out["playbooks"].push_back(playbook.name);
  out["tracker"] = text_or_null(call.settings.tracker);
  out["fields"] = out["services"] = nlohmann::json::array();
  for (const LabelField& field : fields_of(call.context))
    out["fields"].push_back(
        {{"name", field.name}, {"label", field.label}, {"choices", field.choices}});
  oncall::OnCallSetup setup(call.context);
  const Caller& caller = call.request.caller;
  if (caller.guest || !setup.admits(caller.actor())) return json_response(out);
  for (const std::string& name : setup.names(oncall::kServiceKeys)) {
    out["services"].push_back(
        {{"name", name},
         {"label", oncall::display_name(setup.reader(), oncall::kServiceKeys, name)}});
  }
  return json_response(out);
}

RouteResponse get_people(const ApiRequest& call) {
  const Inputs in(call);
  const std::string wanted = in["q"].present() ? casefold(in["q"].text(0, kTitleCharsMax)) : "";
  if (auto refusal = in.refusal()) return *refusal;
  const Caller& caller = call.request.caller;
  nlohmann::json people = nlohmann::json::array();
  if (caller.guest) return json_response({{"people", std::move(people)}});
  users::PeopleList listed(call.context);
  const bool is_shared = call.context.settings().workspaces.contains("*");
  const bool sees_listed =
      !is_shared || caller.user.empty() || listed.profile(caller.user).is_listed;
  std::set<std::string> seen;
  for (const std::string& entry :
       sees_listed ? listed.reader().names(users::kPeopleKeys) : std::vector<std::string>()) {
    const std::string id = listed.id_of(entry);
    if (!is_handle(entry) || people.size() == kPeopleListedMax) continue;
    const std::string name = listed.name_of(id);
    if (!casefold(crdt::concat(name, " ", entry, " ", id)).contains(wanted)) continue;
    people.push_back({{"id", id}, {"name", name}, {"handle", entry}});
    seen.insert(id);
  }
  const std::string_view typed = call.request.query.at("q");
  const std::string own_key = documents::kPerson.key(typed);
  std::vector<std::string> keys;
  if (is_slack_id(typed)) keys = call.context.document_keys(own_key, {}, 1);
  if (keys.empty() || keys.front() != own_key)
    keys = call.context.document_keys(documents::kPerson.prefix, {}, kPeopleReadMax);
  for (const std::string& key : keys) {
    const std::string id(documents::kPerson.name_in(key));
    if (people.size() == kPeopleListedMax) break;
    if (seen.contains(id)) continue;
    users::Person person;
    for (const auto& [path, entry] : users::find_person_entries(call.context, id)) {
      const bool colleague = caller.user.empty() || entry.installation == caller.team ||
                             entry.installation == caller.enterprise ||
                             (caller.team.empty() && serves_one_workspace(call.context.settings()));
      if (colleague && person.name.empty()) person = entry;
    }
    if (person.name.empty()) continue;
    if (person.account_status == users::AccountStatus::kDeactivated && key != own_key) continue;
    if (!casefold(person.name + ' ' + id).contains(wanted)) continue;
    people.push_back({{"id", id}, {"name", person.name}});
  }
  return json_response({{"people", std::move(people)}});
}

}  // namespace slack::api
