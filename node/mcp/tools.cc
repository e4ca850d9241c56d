#include "node/mcp/tools.h"

#include <re2/re2.h>

#include <algorithm>
#include <format>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "node/mcp/brief.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/form.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"

namespace node::mcp {
namespace {

using slack::child;
using slack::string_at;

constexpr std::size_t kListedMax = 20;
constexpr const char* kStillIndexing = "This peer is still indexing, so some may be missing.";

constexpr Parameter kIncidentId{"incident", "An incident's id, such as T012AB/C034CD", true,
                                R"(^[\w-]+/[\w~-]+$)"};
constexpr Parameter kAfter{"after", "For the next results, what the previous call said in `more`"};
constexpr Parameter kSince{"since", "Only from this time on, such as 2026-03-01T14:00:00Z"};
constexpr Parameter kService{"service", "Only those of this service"};
constexpr Parameter kKey{"key",
                         "Any text that is new for each change, such as a UUID. Send the same "
                         "one when you repeat the call, and the change is made only once"};

// Passes the arguments on as the query. The API calls `query` "q".
RouteCall list_call(std::string_view path, const Arguments& arguments) {
  std::vector<std::pair<std::string_view, std::string>> query{
      {"limit", std::to_string(kListedMax)}};
  for (const auto& [name, value] : arguments)
    query.emplace_back(name == "query" ? "q" : name, value);
  return {crdt::concat("/api/v1/", path, "?", slack::encode_form(query))};
}

nlohmann::json list_result(std::string_view name, nlohmann::json items,
                           const nlohmann::json& page) {
  nlohmann::json result{{name, std::move(items)}};
  if (const std::string next = string_at(page, "next"); !next.empty())
    result["more"] = "There are more. Repeat the call with after: " + next;
  if (slack::true_at(page, "partial")) result["partial"] = kStillIndexing;
  return result;
}

std::string incident_path(const Arguments& arguments, std::string_view rest = "") {
  return crdt::concat("/api/v1/incidents/", arguments.at("incident"), rest);
}

nlohmann::json brief_incident(const nlohmann::json& incident) {
  nlohmann::json out =
      brief(incident, {"id", "title", "phase", "lead", "service", "private", "mark", "started_at",
                       "resolved_at", "open_tasks", "paging"});
  if (const auto& label = child(child(incident, "severity"), "label"); !label.is_null())
    out["severity"] = label;
  return out;
}

nlohmann::json brief_task(const nlohmann::json& task) {
  return brief(task, {"number", "text", "status", "assignees", "due"});
}

nlohmann::json brief_firing(const nlohmann::json& firing) {
  nlohmann::json out =
      brief(child(firing, "alert"), {"id", "title", "service", "severity", "incident"});
  out.update(brief(firing, {"started_at", "ended_at", "paged", "acknowledged_by"}));
  return out;
}

nlohmann::json each_of(const nlohmann::json& list,
                       nlohmann::json (*shorten)(const nlohmann::json&)) {
  nlohmann::json items = nlohmann::json::array();
  for (const nlohmann::json& item : list) items.push_back(shorten(item));
  return items;
}

void add_history(nlohmann::json& result, const nlohmann::json& events) {
  const std::size_t first = events.size() - std::min(events.size(), kListedMax);
  result["history"] = brief_items(events, {"time", "text"}, first);
  if (first == 0) return;
  result["more"] = slack::trim(
      std::format("{} The console has {} earlier events.", string_at(result, "more"), first));
}

ToolStep search_incidents(const Arguments& arguments, const Answers& answers) {
  if (answers.empty()) return list_call("incidents", arguments);
  return list_result("incidents", each_of(child(answers[0], "incidents"), brief_incident),
                     answers[0]);
}

ToolStep get_incident(const Arguments& arguments, const Answers& answers) {
  if (answers.empty()) return RouteCall{incident_path(arguments)};
  const nlohmann::json& incident = answers[0];
  if (answers.size() == 1) return list_call("alerts", {{"incident", string_at(incident, "id")}});
  nlohmann::json result = brief_incident(incident);
  result.update(brief(incident, {"labels", "roles", "latest_update", "call_url", "links"}));
  std::vector<nlohmann::json> tasks;
  for (const nlohmann::json& task : child(incident, "tasks")) {
    if (!slack::true_at(task, "removed")) tasks.push_back(task);
  }
  std::ranges::stable_sort(tasks, {},
                           [](const auto& one) { return slack::true_at(one, "finished"); });
  std::string more;
  if (tasks.size() > 2 * kListedMax) {
    more = std::format("{} more tasks exist; list_tasks has all open ones. ",
                       tasks.size() - 2 * kListedMax);
    tasks.resize(2 * kListedMax);
  }
  result["tasks"] = each_of(tasks, brief_task);
  result["firing_alerts"] =
      brief_items(child(answers[1], "alerts"), {"id", "title", "severity", "attention", "paged"});
  if (!child(answers[1], "next").is_null()) more += "More alerts are firing; use search_alerts.";
  if (!more.empty()) result["more"] = slack::trim(more);
  return result;
}

ToolStep get_timeline(const Arguments& arguments, const Answers& answers) {
  if (answers.empty()) return RouteCall{incident_path(arguments, "/timeline")};
  const nlohmann::json& timeline = child(answers[0], "timeline");
  const std::size_t end = std::min(
      timeline.size(), crdt::parse_integer<std::size_t>(arguments.at("before")).value_or(SIZE_MAX));
  const std::size_t first = end - std::min(end, 2 * kListedMax);
  nlohmann::json result{{"timeline", brief_items(timeline, {"at", "text"}, first, end - first)}};
  if (first > 0)
    result["more"] =
        std::format("There are earlier entries. Repeat the call with before: {}", first);
  return result;
}

ToolStep list_tasks(const Arguments& arguments, const Answers& answers) {
  if (answers.empty()) return list_call("tasks", arguments);
  const auto with_incident = [](const nlohmann::json& task) {
    nlohmann::json out = brief_task(task);
    out["incident"] = brief(child(task, "incident"), {"id", "title"});
    return out;
  };
  return list_result("tasks", each_of(child(answers[0], "tasks"), with_incident), answers[0]);
}

ToolStep search_alerts(const Arguments& arguments, const Answers& answers) {
  if (answers.empty()) return list_call("firings", arguments);
  return list_result("alerts", each_of(child(answers[0], "firings"), brief_firing), answers[0]);
}

ToolStep get_alert(const Arguments& arguments, const Answers& answers) {
  const std::string path = "/api/v1/alerts/" + arguments.at("alert");
  if (answers.size() < 2) return RouteCall{answers.empty() ? path : path + "/history"};
  nlohmann::json result = brief(
      answers[0], {"id", "title", "summary", "state", "severity", "urgent", "service", "incident",
                   "started_at", "resolved_at", "attention", "attention_by", "attention_until",
                   "paged", "undelivered", "next", "labels", "annotations", "links"});
  add_history(result, child(answers[1], "events"));
  return result;
}

bool has_in_name(const nlohmann::json& entry, const std::string& typed) {
  return slack::casefold(crdt::concat(string_at(entry, "name"), " ", string_at(entry, "title")))
      .contains(slack::casefold(typed));
}

// Returns the entry of a list in the directory that has this name or title, or else the only one
// that has it as a part, or null.
nlohmann::json entry_named(const nlohmann::json& list, const std::string& typed) {
  const std::string wanted = slack::casefold(typed);
  std::vector<const nlohmann::json*> similar;
  for (const nlohmann::json& one : list) {
    if (string_at(one, "name") == wanted || slack::casefold(string_at(one, "title")) == wanted)
      return one;
    if (!typed.empty() && has_in_name(one, typed)) similar.push_back(&one);
  }
  return similar.size() == 1 ? *similar.front() : nlohmann::json();
}

nlohmann::json schedules_result(const nlohmann::json& directory, const std::string& typed) {
  std::map<std::string, std::string> names;
  for (const nlohmann::json& person : child(directory, "people"))
    names[string_at(person, "id")] = string_at(person, "name");
  const std::string team = string_at(entry_named(child(directory, "teams"), typed), "name");
  nlohmann::json found = nlohmann::json::array();
  for (const nlohmann::json& one : child(directory, "schedules")) {
    if (!has_in_name(one, typed) && (team.empty() || string_at(one, "team") != team)) continue;
    nlohmann::json& row = found.emplace_back(brief(one, {"name", "team", "until"}));
    row["on_call"] = nlohmann::json::array();
    for (const nlohmann::json& id : child(one, "people")) row["on_call"].push_back(names[id]);
    if (const std::string next = string_at(one, "next"); !next.empty()) row["next"] = names[next];
  }
  nlohmann::json result = nlohmann::json::object();
  if (found.size() > 2 * kListedMax) {
    result["more"] = std::format("{} schedules fit. Give a name to narrow them.", found.size());
    found.erase(found.begin() + 2 * kListedMax, found.end());
  }
  result["schedules"] = std::move(found);
  return result;
}

ToolStep who_is_on_call(const Arguments& arguments, const Answers& answers) {
  if (answers.empty()) return RouteCall{"/api/v1/directory"};
  const std::string& typed = arguments.at("name");
  nlohmann::json result = schedules_result(answers[0], typed);
  const nlohmann::json service = entry_named(child(answers[0], "services"), typed);
  const std::string policy =
      service.is_null() ? string_at(entry_named(child(answers[0], "policies"), typed), "name")
                        : string_at(service, "policy");
  if (policy.empty() && !typed.empty() && result["schedules"].empty()) {
    return crdt::Error("no schedule or policy was found for " + slack::quote_typed(typed) +
                       "; give a whole name, or none to list all schedules");
  }
  if (policy.empty()) return result;
  if (answers.size() == 1) return RouteCall{crdt::concat("/api/v1/policies/", policy, "/on-call")};
  result.update({{"policy", policy},
                 {"steps", brief_items(child(answers[1], "steps"), {"after_seconds", "people"})}});
  return result;
}

ToolStep why_paged(const Arguments& arguments, const Answers& answers) {
  const std::string& person = arguments.at("person");
  const std::string who = slack::form_encode(answers.empty() ? "person" : "paged", person);
  if (answers.empty()) return RouteCall{"/api/v1/firings?limit=5&" + who};
  if (answers.size() == 1) return RouteCall{"/api/v1/incidents?limit=5&" + who};
  const nlohmann::json& firings = child(answers[0], "firings");
  nlohmann::json result{{"alerts", each_of(firings, brief_firing)},
                        {"incidents", each_of(child(answers[1], "incidents"), brief_incident)}};
  if (!child(answers[0], "next").is_null() || !child(answers[1], "next").is_null())
    result["more"] = "There are earlier ones. search_alerts lists all alerts of a person.";
  if (slack::true_at(answers[0], "partial") || slack::true_at(answers[1], "partial"))
    result["partial"] = kStillIndexing;
  if (firings.empty()) return result;
  if (answers.size() == 2) {
    return RouteCall{
        crdt::concat("/api/v1/alerts/", string_at(child(firings[0], "alert"), "id"), "/history")};
  }
  add_history(result, child(answers[2], "events"));
  return result;
}

RouteCall change_call(std::string_view method, std::string target, const nlohmann::json& body,
                      const Arguments& arguments) {
  return {std::move(target), method, slack::json_text(body), arguments.at("key")};
}

nlohmann::json task_result(const nlohmann::json& response) {
  nlohmann::json result = brief(response, {"remarks"});
  result["task"] = brief_task(child(response, "task"));
  return result;
}

ToolStep add_task(const Arguments& arguments, const Answers& answers) {
  if (!answers.empty()) return task_result(answers[0]);
  nlohmann::json body{{"text", arguments.at("text")},
                      {"due", slack::text_or_null(arguments.at("due"))}};
  if (const std::string& who = arguments.at("assignee"); !who.empty()) body["assignees"] = {who};
  return change_call("POST", incident_path(arguments, "/tasks"), body, arguments);
}

ToolStep finish_task(const Arguments& arguments, const Answers& answers) {
  if (answers.empty()) return RouteCall{"/api/v1/settings"};
  if (answers.size() == 2) return task_result(answers[1]);
  std::string status;
  for (const nlohmann::json& one : child(answers[0], "statuses")) {
    if (status.empty() && slack::true_at(one, "finished")) status = string_at(one, "name");
  }
  const std::string& task = arguments.at("task");
  return change_call(
      "PATCH", incident_path(arguments, "/tasks/" + task.substr(task.starts_with('#') ? 1 : 0)),
      {{"status", status}}, arguments);
}

ToolStep add_note(const Arguments& arguments, const Answers& answers) {
  if (!answers.empty()) return nlohmann::json{{"added", true}};
  return change_call("POST", incident_path(arguments, "/timeline"),
                     {{"text", arguments.at("text")}}, arguments);
}

std::vector<Tool> reading_tools() {
  return {
      {"search_incidents",
       "Find incidents. Open ones come first, and then the newest.",
       {{"query", "Words from titles, tasks, notes, alerts or postmortems"},
        {"state", "open, resolved or all, which is the default"},
        kService,
        kSince,
        kAfter},
       search_incidents},
      {"get_incident",
       "Read an incident, with its roles, latest update, tasks and firing alerts.",
       {kIncidentId},
       get_incident},
      {"get_timeline",
       "Read what has happened in an incident, up to its latest entry.",
       {kIncidentId,
        {"before", "For earlier entries, what the previous call said in `more`", false,
         R"(^\d{1,9}$)"}},
       get_timeline},
      {"list_tasks",
       "List the open tasks and follow-ups of all incidents. Those that are due soonest come "
       "first.",
       {{"assignee", "Only those of this person: a name, a handle or an e-mail address"}, kAfter},
       list_tasks},
      {"search_alerts",
       "Find alerts that fire or have fired. The newest come first.",
       {{"query", "Words from the title or the service"},
        {"state", "firing, ended or all, which is the default"},
        {"person", "Only those that have paged this person"},
        kService,
        kSince,
        kAfter},
       search_alerts},
      {"get_alert",
       "Read an alert, with its labels, who has it, and its history.",
       {{"alert", "An alert's id", true, R"(^[\w-]+$)"}},
       get_alert},
      {"who_is_on_call",
       "Say who is on call now. For a service or a policy, also whom an alert would page, in "
       "order.",
       {{"name",
         "A service, a policy, a team or a schedule. Without it, all schedules are listed"}},
       who_is_on_call},
      {"why_paged",
       "Say why someone was paged: the latest alerts and incidents that paged them, and the "
       "history of the newest of those alerts, with the reason for each step.",
       {{"person", "A name, a handle or an e-mail address", true}},
       why_paged}};
}

std::vector<Tool> writing_tools() {
  return {{"add_task",
           "Add a task to an incident. Its people see it at once.",
           {kIncidentId,
            {"text", "What should be done", true},
            {"assignee", "A name, a handle or an e-mail address"},
            {"due", "A date such as 2026-03-09"},
            kKey},
           add_task,
           slack::Access::kScribe},
          {"finish_task",
           "Mark a task as done.",
           {kIncidentId, {"task", "The task's number, such as 3", true, R"(^#?\w+$)"}, kKey},
           finish_task,
           slack::Access::kScribe},
          {"add_note",
           "Add a note to an incident's timeline. It pages nobody.",
           {kIncidentId, {"text", "What you have found or done", true}, kKey},
           add_note,
           slack::Access::kScribe}};
}

}  // namespace

std::span<const Tool> tools() {
  static const std::vector<Tool> kTools = [] {
    std::vector<Tool> all = reading_tools();
    all.append_range(writing_tools());
    return all;
  }();
  return kTools;
}

nlohmann::json describe(const Tool& tool) {
  nlohmann::json schema{{"type", "object"}, {"additionalProperties", false}};
  for (const Parameter& one : tool.parameters) {
    schema["properties"][one.name] = {{"type", "string"}, {"description", one.description}};
    if (one.is_required) schema["required"].push_back(one.name);
  }
  return {{"name", tool.name},
          {"description", tool.description},
          {"inputSchema", std::move(schema)},
          {"annotations",
           {{"readOnlyHint", tool.access == slack::Access::kViewer},
            {"destructiveHint", false},
            {"openWorldHint", false}}}};
}

crdt::Result<Arguments> read_arguments(const Tool& tool, const nlohmann::json& given) {
  if (!given.is_null() && !given.is_object()) return crdt::Error("arguments: expected an object");
  for (const auto& item : given.items()) {
    if (std::ranges::contains(tool.parameters, item.key(), &Parameter::name)) continue;
    const auto name_of = [](const Parameter& one) { return std::string(one.name); };
    return crdt::Error(crdt::concat("unknown argument ", slack::quote_typed(item.key()),
                                    "; this tool takes ",
                                    slack::comma_list(tool.parameters, name_of)));
  }
  Arguments arguments;
  for (const Parameter& one : tool.parameters) {
    const nlohmann::json& value = child(given, one.name);
    // A model often writes a task's number without quotes.
    const std::string text(
        slack::trim(value.is_number() ? value.dump() : string_at(given, one.name)));
    const bool is_valid =
        text.empty() ? !one.is_required && (value.is_null() || value.is_string())
                     : one.pattern.empty() || re2::RE2::FullMatch(text, std::string(one.pattern));
    if (!is_valid)
      return crdt::Error(
          crdt::concat(one.name, ": expected a string as described: ", one.description));
    arguments[one.name] = text;
  }
  return arguments;
}

}  // namespace node::mcp
