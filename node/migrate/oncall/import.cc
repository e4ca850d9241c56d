// Converts Grafana OnCall's people, teams, escalation chains and integrations.
#include <re2/re2.h>

#include "node/migrate/oncall/schedules.h"
#include "node/migrate/people.h"
#include "node/migrate/policies.h"
#include "node/migrate/products.h"
#include "node/migrate/services.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate {
namespace oncall {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;
using std::chrono::seconds;

constexpr std::int64_t kStandardWaitSeconds = 300;

// One request for each owner would take long at this API's rate limit.
std::map<std::string, json> grouped(Reader& api, const std::string& path, std::string_view owner,
                                    const std::string& feature = "") {
  std::map<std::string, json> groups;
  for (const json& item :
       sorted_by(api.list(path + "?perpage=100", "results", feature), "position"))
    groups[string_at(item, owner)].push_back(item);
  return groups;
}

// A person has one list here, so it gets the steps of both of theirs.
void convert_user(Entry& entry, const json& user, const json& rules) {
  static const std::map<std::string, std::string> kKinds{
      {"phone_call", "voice"}, {"mobile_app", "push"}, {"mobile_app_critical", "push"}};
  const json& slack = child(user, "slack");
  Person person{string_at(user, "username"), string_at(user, "email"), string_at(user, "timezone"),
                string_at(slack.is_array() && !slack.empty() ? slack[0] : slack, "user_id")};
  std::map<bool, seconds> waited;  // By importance.
  for (const json& rule : rules) {
    seconds& after = waited[slack::true_at(rule, "important")];
    std::string kind = string_at(rule, "type");
    if (kind == "wait") after += seconds(count_at(rule, "duration", kStandardWaitSeconds));
    if (!kind.starts_with("notify_by_")) continue;
    kind.erase(0, std::string_view("notify_by_").size());
    if (kKinds.contains(kind)) kind = kKinds.at(kind);
    person.notifications.push_back({kind, kind == "email" ? person.email : "", after});
  }
  put_person(entry, std::move(person));
}

bool has_gap(const Entry* schedule) {
  if (schedule == nullptr || !schedule->rendering) return false;
  const Rendering& rendering = *schedule->rendering;
  std::vector<Interval> times;
  times.reserve(rendering.shifts.size());
  for (const RenderedShift& shift : rendering.shifts) times.push_back(shift.time);
  return std::ranges::none_of(slack::oncall::without_overlaps(times), [&](const Interval& one) {
    return one.first <= rendering.range.first && one.second >= rendering.range.second;
  });
}

void convert_chain(Account& account, Entry& entry, const json& chain, const json& steps) {
  constexpr std::int64_t kRepeats = 5;
  static const std::map<std::string, std::pair<Section, std::string>> kTargets{
      {"notify_persons", {Section::kPeople, "persons_to_notify"}},
      {"notify_person_next_each_time", {Section::kPeople, "persons_to_notify_next_each_time"}},
      {"notify_on_call_from_schedule", {Section::kSchedules, "notify_on_call_from_schedule"}},
      {"notify_team_members", {Section::kTeams, "team_to_notify"}}};
  static const std::map<std::string, std::string> kAdvice{
      {"notify_user_group", "Make a team of the group's members, and name it in a step."},
      {"notify_whole_channel", "Set the service's `channel`, or name a team in a step."},
      {"notify_if_time_from_to", "The later steps run at any time. Set the service's `hours`."},
      {"notify_if_num_alerts_in_window", "The later steps always run. Set `delay`."},
      {"trigger_webhook", "Use a webhook for the event, or a room."},
      {"resolve", "Set the service's `close_after`."},
      {"declare_incident", "Set the service's `incident`."}};
  PolicyDraft draft(account, entry);
  seconds at{0};
  std::size_t position = 0;
  std::int64_t repeat = 0;
  bool may_be_empty = false;
  for (const json& step : steps) {
    const std::string type = string_at(step, "type");
    ++position;
    if (const auto target = kTargets.find(type); target != kTargets.end()) {
      for (const json& id : child(step, target->second.second)) {
        draft.notify(at, target->second.first, id.is_string() ? id.get<std::string>() : "",
                     type == "notify_person_next_each_time" ? position : 0);
      }
      may_be_empty |= has_gap(
          account.find(Section::kSchedules, string_at(step, "notify_on_call_from_schedule")));
      if (repeat > 0)
        entry.note("The steps after its repetition are now part of each round. Check them.");
    } else if (type == "wait") {
      at += seconds(count_at(step, "duration", kStandardWaitSeconds));
      if (std::exchange(may_be_empty, false))
        entry.note(
            "While nobody is on call for a step, OnCall still waits, and Muster goes to the next "
            "step at once. Set `delay` if the wait is to hold alerts back.");
    } else if (type == "repeat_escalation") {
      repeat = kRepeats;
    } else {
      entry.note("The step " + slack::quote_typed(type) + " is left out. " +
                 (kAdvice.contains(type) ? kAdvice.at(type) : "Check the other steps."));
    }
  }
  draft.put(at, repeat, string_at(chain, "team_id"));
}

// Routes test the whole payload. This reads those that only compare labels, as in
// `"severity": "critical"` and {{ payload.labels.env != "test" and ... }}.
std::optional<Conditions> conditions_of(const json& route) {
  static const re2::RE2 kPair(R"re(\\?"(\w+)\\?":(?: |\\s[*?+]?| [*?])\\?"([^"]+?)\\?")re");
  static const re2::RE2 kOpening(R"(\s*\{\{)");
  static const re2::RE2 kComparison(
      R"re(\s*payload\.(labels\.|commonLabels\.|groupLabels\.|)(\w+))re"
      R"re(\s*([!=])=\s*['"]([^'"\\]*)['"]\s*(and\s|\}\}\s*$))re");
  Conditions conditions;
  if (slack::true_at(route, "is_the_last_route")) return conditions;
  const std::string source = string_at(route, "routing_regex");
  std::string label;
  std::string text;
  if (string_at(route, "routing_type") != "jinja2") {
    if (!re2::RE2::FullMatch(source, kPair, &label, &text)) return std::nullopt;
    const bool is_word = re2::RE2::FullMatch(text, R"([\w -]+)");
    // The name need not be a label's.
    conditions.add_similar(label, is_word ? Conditions::Test::kEquals : Conditions::Test::kMatches,
                           text);
    return conditions;
  }
  re2::StringPiece rest(source);
  if (!re2::RE2::Consume(&rest, kOpening)) return std::nullopt;
  for (std::string holder, sign, joint; !joint.starts_with('}');) {
    if (!re2::RE2::Consume(&rest, kComparison, &holder, &label, &sign, &text, &joint))
      return std::nullopt;
    // Only some formats turn a field at the top of the body into a label.
    if (holder.empty()) {
      conditions.add_similar(label == "title" ? "alertname" : label, Conditions::Test::kEquals,
                             text, sign == "!");
    } else {
      conditions.add(label, Conditions::Test::kEquals, text, sign == "!");
    }
  }
  return conditions;
}

void note_format(Entry& entry, const json& item) {
  static const std::set<std::string> kRecognized{"",
                                                 "alertmanager",
                                                 "legacy_alertmanager",
                                                 "grafana",
                                                 "grafana_alerting",
                                                 "legacy_grafana_alerting",
                                                 "formatted_webhook",
                                                 "kapacitor",
                                                 "amazon_sns",
                                                 "direct_paging"};
  const std::string type = string_at(item, "type");
  if (type == "inbound_email") {
    entry.note("It " + advice_for_mail(entry));
  } else if (!kRecognized.contains(type)) {
    entry.note("It has the type " + slack::quote_typed(type) +
               ". Try one of its bodies with `muster alerts test --source generic`, and write a "
               "mapping if it needs one.");
  }
  for (const std::string name : {"grouping_key", "resolve_signal", "acknowledge_signal"}) {
    if (!string_at(child(item, "templates"), name).empty())
      entry.note("Its template " + name +
                 " is left out. Write a mapping under `sources`, with `key` and `status`.");
  }
}

// The API tells the route that an alert took, but not whom it notified.
void add_recent_alerts(Reader& api, Account& account, std::map<std::string, json>& routes) {
  const json listed =
      api.get("/api/v1/alert_groups/?perpage=" + std::to_string(account.recent_alerts_max),
              "recent alerts");
  for (const json& item : child(listed, "results")) {
    const json& body = child(child(item, "last_alert"), "payload");
    const auto at = instant_at(item, "created_at");
    const std::string integration = string_at(item, "integration_id");
    for (const json& route : routes[integration]) {
      if (at && body.is_object() && child(route, "id") == child(item, "route_id"))
        account.recent_alerts.push_back({string_at(item, "title"),
                                         *at,
                                         integration,
                                         "generic",
                                         body,
                                         {},
                                         {},
                                         string_at(route, "escalation_chain_id")});
    }
  }
}

void convert_integration(Account& account, Entry& entry, const json& item, json routes) {
  ServiceDraft draft(entry);
  note_format(entry, item);
  json value = json::object();
  std::stable_partition(routes.begin(), routes.end(), [](const json& route) {
    return !slack::true_at(route, "is_the_last_route");
  });
  for (const json& route : routes) {
    const std::string chain = string_at(route, "escalation_chain_id");
    const std::string channel =
        is_disabled(child(route, "slack")) ? "" : string_at(child(route, "slack"), "channel_id");
    draft.add_route(string_at(route, "routing_regex"), conditions_of(route),
                    chain.empty() ? "" : route_target(account, Section::kPolicies, chain, entry));
    for (const std::string chat : {"telegram", "msteams"}) {
      if (!id_at(route, chat).empty() && !is_disabled(child(route, chat)))
        entry.note("A route posts to a channel in " + chat + ". Add a room or contacts.");
    }
    if (channel.empty()) continue;
    if (value.contains("channel") && value["channel"] != channel)
      entry.note(
          "Its routes post in several Slack channels, and a service has one. Check `channel`.");
    value["channel"] = channel;
  }
  // The link ends with the key, as in /integrations/v1/alertmanager/KEY/.
  std::string link = string_at(item, "link");
  if (link.ends_with('/')) link.pop_back();
  if (!link.contains('/')) {
    entry.note("It has no URL for monitors. To page by hand, use `/ir page`.");
  } else {
    draft.add_key(entry.title, link.substr(link.rfind('/') + 1));
  }
  if (!string_at(child(item, "heartbeat"), "link").empty())
    entry.note(
        "The API does not give its heartbeat's interval. If you use one, add it under "
        "`heartbeats`.");
  if (!string_at(item, "maintenance_end_at").empty())
    entry.note("It is in maintenance. Use `muster maintenance start` if that is to go on.");
  account.set_owner(value, string_at(item, "team_id"));
  make_all_urgent(entry, value);
  draft.put(std::move(value));
}

}  // namespace
}  // namespace oncall

void import_grafana_oncall(Reader& api, Account& account) {
  using nlohmann::json;
  using slack::string_at;
  const json users = api.list("/api/v1/users/?perpage=100", "results");
  // A service account cannot read these.
  auto rules = oncall::grouped(api, "/api/v1/personal_notification_rules/", "user_id",
                               "people's notification rules");
  std::map<std::string, std::vector<Member>> members;
  account.add(Section::kPeople, users, "username", [&](Entry& entry, const json& user) {
    oncall::convert_user(entry, user, rules[string_at(user, "id")]);
    for (const json& team : slack::child(user, "teams")) {
      if (team.is_string()) members[team].push_back({string_at(user, "id")});
    }
  });
  account.add(Section::kTeams, api.list("/api/v1/teams/?perpage=100", "results", "teams"), "name",
              [&](Entry& entry, const json& item) {
                put_team(account, entry, members[string_at(item, "id")]);
              });
  oncall::add_schedules(api, account);
  auto steps = oncall::grouped(api, "/api/v1/escalation_policies/", "escalation_chain_id");
  account.add(Section::kPolicies, api.list("/api/v1/escalation_chains/?perpage=100", "results"),
              "name", [&](Entry& entry, const json& item) {
                oncall::convert_chain(account, entry, item, steps[string_at(item, "id")]);
              });
  auto routes = oncall::grouped(api, "/api/v1/routes/", "integration_id");
  if (account.recent_alerts_max > 0)
    api.attempt([&] { oncall::add_recent_alerts(api, account, routes); });
  account.add(Section::kServices, api.list("/api/v1/integrations/?perpage=100", "results"), "name",
              [&](Entry& entry, const json& item) {
                oncall::convert_integration(account, entry, item, routes[string_at(item, "id")]);
              });
}

}  // namespace node::migrate
