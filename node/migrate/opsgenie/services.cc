#include "node/migrate/opsgenie/services.h"

#include "crdt/base/duration.h"
#include "node/migrate/services.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/form.h"
#include "slack/base/text/labels.h"
#include "slack/base/text/typed_text.h"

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
  if (!child(rule, "timeRestriction").empty()) return {std::nullopt};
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

void note_policies(Reader& api, const std::string& query,
                   const std::function<void(std::string)>& note) {
  for (const std::string kind : {"alert", "notification"}) {
    if (kind == "notification" && query.empty()) continue;
    for (const json& policy :
         api.list(("/v2/policies/" + kind).append(query), "data", kind + " policies")) {
      if (is_disabled(policy)) continue;
      note("The " + kind + " policy " + slack::quote_typed(string_at(policy, "name")) +
           " is left out. Use alert rules, a policy's `delay` or a service's `hours` and "
           "`close_after`.");
    }
  }
}

void convert_routing(Reader& api, Account& account, Entry& entry, const json& team,
                     const std::vector<json>& integrations) {
  ServiceDraft draft(entry);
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
    for (const std::optional<Conditions>& one : conditions_of(rule))
      draft.add_route(string_at(rule, "name"), one, policy);
  }
  for (const json& one : integrations) {
    const std::string path = path_of("/v2/integrations", one);
    const std::string name = string_at(one, "name");
    draft.add_key(name, string_at(child(api.get(path, "integrations"), "data"), "apiKey"));
    if (!child(child(api.get(path + "/actions", "the actions of integrations"), "data"), "ignore")
             .empty()) {
      entry.note(
          "The integration " + slack::quote_typed(name) +
          " ignores some alerts, and Muster pages for them. Add a route with `notify: false`.");
    }
  }
  note_policies(api, '?' + slack::form_encode("teamId", string_at(team, "id")),
                [&](std::string text) { entry.note(std::move(text)); });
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
  account.add(Section::kServices, teams, "name", [&](Entry& entry, const json& team) {
    convert_routing(api, account, entry, team, integrations[string_at(team, "id")]);
  });
  note_policies(api, "", [&](std::string text) { account.note(std::move(text)); });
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
