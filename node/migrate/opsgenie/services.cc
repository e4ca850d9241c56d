#include "node/migrate/opsgenie/services.h"

#include <array>
#include <functional>

#include "crdt/base/duration.h"
#include "node/migrate/opsgenie/schedules.h"
#include "node/migrate/services.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/form.h"
#include "slack/base/text/labels.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/domain/alert/model/severity_names.h"

namespace node::migrate::opsgenie {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;

// Returns false if labels cannot express it. read_opsgenie_alert() sets those labels.
bool add_condition(Conditions& conditions, const json& item) {
  using enum Conditions::Test;
  static const std::map<std::string, std::string> kLabels{{"message", "alertname"},
                                                          {"priority", "severity"},
                                                          {"entity", "entity"},
                                                          {"source", "source"}};
  static const std::map<std::string, Conditions::Test> kTests{
      {"equals", kEquals},      {"contains", kContains}, {"starts-with", kStartsWith},
      {"ends-with", kEndsWith}, {"matches", kMatches},   {"is-empty", kEquals}};
  const std::string field = string_at(item, "field");
  const std::string operation = string_at(item, "operation");
  const std::string text = operation == "is-empty" ? "" : string_at(item, "expectedValue");
  const bool is_negated = slack::true_at(item, "not");
  if (field == "tags" && operation == "contains") {
    const auto [name, value] = slack::split_tag(text);
    conditions.add(name, kEquals, value, is_negated);
    return true;
  }
  std::string label =
      field == "extra-properties" || field == "details" ? string_at(item, "key") : "";
  if (kLabels.contains(field)) label = kLabels.at(field);
  if (label.empty() || !kTests.contains(operation)) return false;
  // Opsgenie's integrations turn words such as Zabbix's "disaster" into priorities.
  if (field == "priority" && operation == "equals" && (text == "P1" || text == "P2")) {
    std::string words;
    for (const std::string_view word : slack::alerts::severity_words_at(text == "P1" ? 0 : 1))
      words.append(words.empty() ? "" : "|").append(word);
    conditions.add(label, kMatches, words, is_negated);
    return true;
  }
  // An alert's details can have a name. One without a priority is P3 only in Opsgenie.
  if (field == "message" || (field == "priority" && (operation != "equals" || text == "P3"))) {
    conditions.add_similar(label, kTests.at(operation), text, is_negated);
  } else {
    conditions.add(label, kTests.at(operation), text, is_negated);
  }
  return true;
}

// Returns alternatives. A missing one cannot be expressed.
std::vector<std::optional<Conditions>> conditions_of(const json& rule) {
  const json& criteria = child(rule, "criteria");
  const std::string type = string_at(criteria, "type");
  std::vector<std::optional<Conditions>> all;
  if (type != "match-any-condition") all.emplace_back(std::in_place);
  if (type == "match-all") return all;
  for (const json& item : child(criteria, "conditions")) {
    if (type == "match-any-condition") all.emplace_back(std::in_place);
    std::optional<Conditions>& last = all.back();
    if (last && !add_condition(*last, item)) last.reset();
  }
  return all;
}

// Returns whether one of them changes alerts.
bool note_policies(Reader& api, const std::string& query,
                   const std::function<void(std::string)>& note) {
  bool changes = false;
  for (const std::string kind : {"alert", "notification"}) {
    if (kind == "notification" && query.empty()) continue;
    for (const json& policy :
         api.list(("/v2/policies/" + kind).append(query), "data", kind + " policies")) {
      if (is_disabled(policy)) continue;
      changes |= kind == "alert";
      note("The " + kind + " policy " + slack::quote_typed(string_at(policy, "name")) +
           " is left out. Use alert rules, a policy's `delay` or a service's `hours` and "
           "`close_after`.");
    }
  }
  return changes;
}

// A default action copies each field, as in "priority": "{{priority}}".
bool sets_field(const json& action, const std::string& key) {
  const std::string text = string_at(action, key);
  return !text.empty() && text != "{{" + (key == "customPriority" ? "priority" : key) + "}}";
}

bool changes_alerts(const json& action) {
  return std::ranges::any_of(
             std::array{"priority", "customPriority", "message", "entity", "source"},
             [&](const char* key) { return sets_field(action, key); }) ||
         !child(action, "tags").empty() || !child(action, "extraProperties").empty() ||
         slack::true_at(action, "ignoreTagsFromPayload") ||
         slack::true_at(action, "ignoreExtraPropertiesFromPayload");
}

// A default filter asks only whether the request is one to create an alert.
bool takes_all_alerts(const json& action) {
  const json& conditions = child(child(action, "filter"), "conditions");
  return std::all_of(conditions.begin(), conditions.end(), [](const json& one) {
    return string_at(one, "field") == "eventType" || string_at(one, "field") == "action";
  });
}

// Returns what else the actions do differently from the default ones. None of it changes a route.
std::vector<std::string> other_effects_of(const json& actions) {
  const auto any = [&](const char* kind, const auto& differs) {
    return std::any_of(child(actions, kind).begin(), child(actions, kind).end(), differs);
  };
  const auto sets = [](const char* key) {
    return [key](const json& action) { return sets_field(action, key); };
  };
  std::vector<std::string> effects;
  if (any("create", sets("alias")))
    effects.emplace_back(
        "sets the alias of its alerts. Muster uses the alias that is sent, so one alert can become "
        "several, and a close can miss its alert. Let the sender set that alias.");
  if (any("create", sets("description")) || any("create", sets("note")))
    effects.emplace_back("sets the description or a note. Muster shows the text that is sent.");
  for (const std::string kind : {"close", "acknowledge", "addNote"}) {
    if (any(kind.c_str(), sets("alias")) || any(kind.c_str(), std::not_fn(takes_all_alerts)))
      effects.push_back("has an alias or a filter in its action " + kind +
                        ". Muster does that only when the sender asks for it, by the alias that "
                        "it sends.");
  }
  return effects;
}

void add_integration(Reader& api, Entry& entry, ServiceDraft& draft, const json& item) {
  const std::string path = path_of("/v2/integrations", item);
  const std::string name = string_at(item, "name");
  const json settings = child(api.get(path, "integrations"), "data");
  const json actions = child(api.get(path + "/actions", "the actions of integrations"), "data");
  const json& creates = child(actions, "create");
  const auto note = [&](const std::string& text) {
    entry.note("The integration " + slack::quote_typed(name) + ' ' + text);
  };
  if (string_at(item, "type") == "Email") {
    note(advice_for_mail(entry));
  } else {
    draft.add_key(name, string_at(settings, "apiKey"));
  }
  if (slack::true_at(settings, "suppressNotifications"))
    note(
        "suppresses its notifications, and Muster pages for its alerts. Give its key to a service "
        "with `urgent: []`.");
  if (!child(actions, "ignore").empty() ||
      (!creates.empty() && std::none_of(creates.begin(), creates.end(), takes_all_alerts)))
    note(
        "ignores some alerts by a filter, and Muster pages for them. Add a route with `notify: "
        "false`.");
  const bool changes = std::any_of(creates.begin(), creates.end(), changes_alerts);
  if (changes)
    note(
        "sets the priority, the tags or other fields of its alerts. Muster routes them as they are "
        "sent. Add alert rules or routes for them.");
  for (const std::string& effect : other_effects_of(actions)) note(effect);
  if (changes || actions.is_null()) draft.doubt_routes();
}

void convert_routing(Reader& api, Account& account, Entry& entry, const json& team,
                     const std::vector<json>& integrations, bool has_global_policy) {
  ServiceDraft draft(entry);
  for (const json& one : integrations) add_integration(api, entry, draft, one);
  const bool has_policy =
      note_policies(api, '?' + slack::form_encode("teamId", string_at(team, "id")),
                    [&](std::string text) { entry.note(std::move(text)); });
  if (has_policy || has_global_policy) draft.doubt_routes();
  json rules = sorted_by(
      api.list(path_of("/v2/teams", team) + "/routing-rules", "data", "routing rules"), "order");
  std::stable_partition(rules.begin(), rules.end(),
                        [](const json& rule) { return !slack::true_at(rule, "isDefault"); });
  for (const json& rule : rules) {
    const std::string type = string_at(child(rule, "notify"), "type");
    const std::optional<std::string> policy =
        type == "none"
            ? ""
            : route_target(account, type == "schedule" ? Section::kSchedules : Section::kPolicies,
                           id_at(rule, "notify"), entry);
    json more = json::object();
    bool is_understood = true;
    if (const json& times = child(rule, "timeRestriction"); !times.empty()) {
      more["hours"] = {{"zone", string_at(rule, "timezone")}, {"periods", json::array()}};
      is_understood = add_periods(more["hours"]["periods"], times);
    }
    for (const std::optional<Conditions>& one : conditions_of(rule))
      draft.add_route(string_at(rule, "name"), is_understood ? one : std::nullopt, policy, more);
  }
  json value = json::object();
  account.set_owner(value, string_at(team, "id"));
  make_all_urgent(entry, value);
  draft.put(std::move(value));
}

// Its name is in the URL that its sender calls.
void convert_heartbeat(Account& account, Entry& entry, const json& item) {
  if (is_disabled(item))
    return entry.note("It is left out, because it is disabled. Add it by hand if you need it.");
  if (entry.name != slack::to_lower(entry.title))
    entry.note("Its name has changed. Have its sender call /v2/heartbeats/" + entry.name +
               "/ping.");
  json value{{"every", crdt::compact_duration(duration_at(item, "interval", "intervalUnit"))}};
  for (const auto& [key, theirs] :
       {std::pair("title", "alertMessage"), std::pair("severity", "alertPriority"),
        std::pair("description", "description")}) {
    if (!string_at(item, theirs).empty()) value[key] = string_at(item, theirs);
  }
  for (const json& tag : child(item, "alertTags")) {
    const auto [name, text] = slack::split_tag(tag.is_string() ? tag.get<std::string>() : "");
    if (!name.empty()) value["labels"][name] = text;
  }
  if (const Entry* service = account.find(Section::kServices, id_at(item, "ownerTeam"))) {
    value["service"] = service->name;
  } else {
    entry.note("No team's routing pages for it. Set its `service`.");
  }
  entry.put(std::move(value));
}

}  // namespace

void add_services(Reader& api, Account& account, const json& teams) {
  std::map<std::string, std::vector<json>> integrations;  // By team.
  for (const json& one : api.list("/v2/integrations", "data", "integrations")) {
    if (is_disabled(one)) continue;
    const std::string team =
        one.contains("teamId") ? string_at(one, "teamId") : id_at(one, "ownerTeam");
    integrations[team].push_back(one);
    if (account.find(Section::kTeams, team) != nullptr) continue;
    account.note(
        "The integration " + slack::quote_typed(string_at(one, "name")) +
        " belongs to no team, and Muster ignores an alert's `responders`. Copy its key into "
        "the `keys` of a service, and choose among policies with `routes`.");
  }
  const bool has_policy =
      note_policies(api, "", [&](std::string text) { account.note(std::move(text)); });
  account.add(Section::kServices, teams, "name", [&](Entry& entry, const json& team) {
    convert_routing(api, account, entry, team, integrations[string_at(team, "id")], has_policy);
  });
  for (const json& one : api.list("/v1/maintenance?type=non-expired", "data", "maintenance")) {
    account.note("The maintenance " + slack::quote_typed(string_at(one, "description")) +
                 " is left out, because it applies to integrations and policies. Add it under "
                 "`maintenance`, for services or labels.");
  }
}

void add_heartbeats(Reader& api, Account& account) {
  const json data = child(api.get("/v2/heartbeats", "heartbeats"), "data");
  json heartbeats = json::array();
  for (json one : data.is_array() ? data : child(data, "heartbeats")) {
    if (one.is_object()) one["id"] = string_at(one, "name");
    heartbeats.push_back(std::move(one));
  }
  account.add(Section::kHeartbeats, heartbeats, "name",
              [&](Entry& entry, const json& item) { convert_heartbeat(account, entry, item); });
}

std::chrono::seconds duration_at(const json& object, std::string_view amount,
                                 std::string_view unit) {
  static const std::map<std::string, int> kSeconds{
      {"seconds", 1}, {"hours", 3'600}, {"days", 86'400}};
  const auto found = kSeconds.find(string_at(object, unit));
  return std::chrono::seconds(count_at(object, amount) *
                              (found == kSeconds.end() ? 60 : found->second));
}

}  // namespace node::migrate::opsgenie
