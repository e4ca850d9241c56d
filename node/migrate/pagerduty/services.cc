#include "node/migrate/pagerduty/services.h"

#include <re2/re2.h>

#include <algorithm>

#include "crdt/base/duration.h"
#include "node/migrate/layers.h"
#include "node/migrate/services.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate::pagerduty {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;
using std::chrono::seconds;

// Returns null if they are incomplete.
json support_hours(const json& hours) {
  const auto from = slack::parse_clock(string_at(hours, "start_time"));
  const auto to = slack::parse_clock(string_at(hours, "end_time"));
  json days = json::array();
  for (const json& day : child(hours, "days_of_week")) {
    if (day.is_number_unsigned())
      days.push_back(slack::weekday_text(std::chrono::weekday(day.get<unsigned>() % 7)));
  }
  if (!from || !to || days.empty()) return nullptr;
  return {{"zone", string_at(hours, "time_zone")},
          {"days", days},
          {"from", time_of_day_text(*from)},
          {"to", time_of_day_text(*to)},
          {"hold_urgent", true}};
}

// Rules can raise a severity, so with `has_rules`, that of the sender does not make an alert quiet.
void set_urgency(Entry& entry, const json& service, bool has_rules, json& value) {
  const json& rule = child(service, "incident_urgency_rule");
  std::string urgency = string_at(rule, "urgency");
  if (string_at(rule, "type") == "use_support_hours") {
    const std::string outside = string_at(child(rule, "outside_support_hours"), "urgency");
    const json hours = support_hours(child(service, "support_hours"));
    urgency = string_at(child(rule, "during_support_hours"), "urgency");
    if (outside != urgency && outside == "low" && !hours.is_null()) {
      value["hours"] = hours;
      entry.note(
          "Outside its support hours, PagerDuty notifies with low urgency. Muster holds those "
          "alerts, "
          "and pages for them when the hours begin. Delete `hold_urgent` to page at once.");
    } else if (outside != urgency) {
      urgency = "high";
      entry.note(
          "Its urgency depends on the time in a way that Muster cannot express, so every "
          "alert is urgent. Set `urgent` and `hours`.");
    }
  }
  if (urgency == "low") {
    value["urgent"] = json::array();
  } else if (urgency != "severity_based" || has_rules) {
    make_all_urgent(entry, value);
  } else {
    entry.note(
        "Alertmanager sends every alert to PagerDuty as an error by default, which rings. Muster "
        "uses the alert's own label, so a warning is quiet. To keep it ringing, set `urgent: "
        "[critical, error, warning]`.");
  }
}

void set_grouping(Entry& entry, const json& service, json& value) {
  const json& grouping = child(service, "alert_grouping_parameters");
  const std::string type = grouping.contains("type") ? string_at(grouping, "type")
                                                     : string_at(service, "alert_grouping");
  const json& config = child(grouping, "config");
  if (type == "time") value["group_by"] = json::array();
  if (type == "content_based" && string_at(config, "aggregate") != "any") {
    for (const json& field : child(config, "fields")) {
      const std::string name = field.is_string() ? field.get<std::string>() : "summary";
      value["group_by"].push_back(name == "summary" ? "alertname"
                                                    : name.substr(name.find('.') + 1));
    }
  }
  if (value.contains("group_by")) {
    entry.note(
        "With its alert grouping, PagerDuty pages once for a group. Muster pages again for new "
        "alerts, at most every 5m. See `group_interval`.");
  } else if (!type.empty()) {
    entry.note("Its alert grouping " + slack::quote_typed(type) +
               " is left out, so its alerts page apart. Set `group_by`.");
  }
  if (const json& pause = child(service, "auto_pause_notifications_parameters");
      slack::true_at(pause, "enabled")) {
    entry.note("Its auto-pause is left out, so transient alerts page. Give its policy `delay: " +
               crdt::compact_duration(seconds(count_at(pause, "timeout", 300))) +
               "` to hold all of its alerts.");
  }
}

// There, it belongs to a service. The shortest wins, so that no alert waits longer than it did.
void set_ack_timeout(Entry& entry, Entry& policy, seconds timeout) {
  const std::string text = crdt::compact_duration(std::min<seconds>(timeout, std::chrono::days(1)));
  const auto earlier = crdt::parse_duration(string_at(policy.value, "ack_timeout"));
  if (!earlier || timeout < *earlier) policy.value["ack_timeout"] = text;
  if (timeout > std::chrono::days(1))
    entry.note("Its acknowledgement timeout is cut to 24h, the limit.");
}

bool has_rules(const json& answer) {
  const json& sets = child(child(answer, "orchestration_path"), "sets");
  const json& actions = child(child(child(answer, "orchestration_path"), "catch_all"), "actions");
  const auto is_set = [](const json& action) { return !action.empty() && action != false; };
  return std::any_of(actions.begin(), actions.end(), is_set) ||
         std::any_of(sets.begin(), sets.end(),
                     [](const json& set) { return !child(set, "rules").empty(); });
}

void note_rules(Entry& entry) {
  entry.note(
      "Its orchestration rules or event rules, which can change or suppress events, are left out. "
      "Write `routes` or alert rules for them.");
}

void convert_service(Reader& api, Account& account, Entry& entry, const json& service) {
  if (string_at(service, "status") == "disabled")
    return entry.note("It is left out, because it is disabled. Add it by hand if you need it.");
  ServiceDraft draft(entry);
  json value = json::object();
  const std::string policy = id_at(service, "escalation_policy");
  if (const auto name = route_target(account, Section::kPolicies, policy, entry))
    value["policy"] = *name;
  for (const json& team : child(service, "teams")) {
    if (!value.contains("team")) account.set_owner(value, string_at(team, "id"));
  }
  const bool is_ruled =
      has_rules(
          api.get(path_of("/event_orchestrations/services", service), "event orchestrations")) ||
      !child(api.get(path_of("/services", service) + "/rules", "the event rules of services"),
             "rules")
           .empty();
  if (is_ruled) note_rules(entry);
  set_urgency(entry, service, is_ruled, value);
  set_grouping(entry, service, value);
  const seconds timeout(count_at(service, "acknowledgement_timeout"));
  if (Entry* found = account.find(Section::kPolicies, policy);
      found != nullptr && timeout > seconds(0))
    set_ack_timeout(entry, *found, timeout);
  if (const seconds after(count_at(service, "auto_resolve_timeout")); after > seconds(0))
    value["close_after"] = crdt::compact_duration(after);
  for (const json& one : child(service, "integrations")) {
    const std::string type = string_at(one, "type");
    const std::string name = string_at(one, one.contains("name") ? "name" : "summary");
    if (type.contains("email")) {
      entry.note("The integration " + slack::quote_typed(name) + ' ' + advice_for_mail(entry));
      continue;
    }
    draft.add_key(name, string_at(one, "integration_key"));
    if (!type.starts_with("events_api_v2")) {
      entry.note("The integration " + slack::quote_typed(name) +
                 " does not use the Events API v2. Connect its monitor as a new source.");
    }
  }
  draft.put(std::move(value));
}

// Reads "event.source matches 'db' and not event.summary matches part 'test'".
std::optional<Conditions> conditions_in(const std::string& expression) {
  static const re2::RE2 kCondition(
      R"(\s*(not\s+)?event\.(summary|severity|source|component|group|class|custom_details\.\w+))"
      R"(\s+matches\s+(part|regex)?\s*'((?:[^'\\]|\\.)*)'\s*(and\s|$))");
  Conditions conditions;
  re2::StringPiece rest(expression);
  std::string negation;
  std::string field;
  std::string kind;
  std::string text;
  std::string joint = "and";
  while (!joint.empty()) {
    if (!re2::RE2::Consume(&rest, kCondition, &negation, &field, &kind, &text, &joint))
      return std::nullopt;
    re2::RE2::GlobalReplace(&text, R"(\\([\\']))", R"(\1)");
    using Test = Conditions::Test;
    const auto test = kind.empty()     ? Test::kEquals
                      : kind == "part" ? Test::kContains
                                       : Test::kHasMatch;
    // Alertmanager's own labels take the place of the first two. A detail that is a list, is long
    // or lists Alertmanager's alerts does not become a label as it is.
    if (field == "summary" || field == "severity" || field.starts_with("custom_details.")) {
      conditions.add_similar(field == "summary" ? "alertname" : field.substr(field.find('.') + 1),
                             test, text, !negation.empty());
    } else {
      conditions.add(field, test, text, !negation.empty());
    }
  }
  return conditions;
}

void convert_orchestration(Reader& api, Account& account, Entry& entry, const json& item) {
  const std::string path = path_of("/event_orchestrations", item);
  ServiceDraft draft(entry);
  json value = json::object();
  make_all_urgent(entry, value);
  const bool is_ruled = has_rules(api.get(path + "/global", "event orchestrations"));
  if (is_ruled) {
    note_rules(entry);
    draft.doubt_routes();
  }
  const auto add_route = [&](const std::string& title, const std::optional<Conditions>& conditions,
                             const json& rule) {
    const std::string id = string_at(child(rule, "actions"), "route_to");
    if (id == "unrouted") return draft.add_route(title, conditions, "");
    Entry* service = account.find(Section::kServices, id);
    if (service == nullptr) return draft.add_route(title, conditions, std::nullopt);
    if (is_ruled && !service->value.contains("urgent")) make_all_urgent(*service, service->value);
    draft.add_route(title, conditions, string_at(service->value, "policy"),
                    {{"service", service->name}});
  };
  const json router = child(api.get(path + "/router"), "orchestration_path");
  for (const json& set : child(router, "sets")) {
    for (const json& rule : child(set, "rules")) {
      if (slack::true_at(rule, "disabled")) continue;
      const std::string title = string_at(rule, rule.contains("label") ? "label" : "id");
      if (child(rule, "conditions").empty()) add_route(title, Conditions(), rule);
      for (const json& one : child(rule, "conditions"))
        add_route(title, conditions_in(string_at(one, "expression")), rule);
    }
  }
  add_route("catch-all", Conditions(), child(router, "catch_all"));
  for (const json& one : api.list(path + "/integrations", "integrations"))
    draft.add_key(string_at(one, "label"), string_at(child(one, "parameters"), "routing_key"));
  account.set_owner(value, id_at(item, "team"));
  draft.put(std::move(value));
}

}  // namespace

void add_services(Reader& api, Account& account) {
  const json services = api.list(
      "/services?limit=100&include%5B%5D=integrations"
      "&include%5B%5D=auto_pause_notifications_parameters",
      "services");
  account.add(Section::kServices, services, "name",
              [&](Entry& entry, const json& item) { convert_service(api, account, entry, item); });
  for (const json& service : services) {
    const Entry* policy = account.find(Section::kPolicies, id_at(service, "escalation_policy"));
    Entry* entry = account.find(Section::kServices, string_at(service, "id"));
    if (policy == nullptr || entry == nullptr || !policy->value.contains("ack_timeout")) continue;
    if (crdt::parse_duration(string_at(policy->value, "ack_timeout")) !=
        seconds(count_at(service, "acknowledgement_timeout"))) {
      entry->note(
          "It now has the `ack_timeout` of its policy, which is the shortest of that policy's "
          "services. Give it a policy of its own for another.");
    }
  }
  account.add(
      Section::kServices,
      api.list("/event_orchestrations?limit=100", "orchestrations", "event orchestrations"), "name",
      [&](Entry& entry, const json& item) { convert_orchestration(api, account, entry, item); });
  for (const json& ruleset : api.list("/rulesets?limit=100", "rulesets", "rulesets")) {
    if (api.list(path_of("/rulesets", ruleset) + "/rules?limit=100", "rules", "rulesets").empty())
      continue;
    account.note("The ruleset " + slack::quote_typed(string_at(ruleset, "name")) +
                 " is left out. Add a service with its key and with `routes`.");
  }
}

void add_maintenance(Reader& api, Account& account) {
  const json windows = api.list("/maintenance_windows?limit=100&filter=open", "maintenance_windows",
                                "maintenance windows");
  account.add(Section::kMaintenance, windows, "description", [&](Entry& entry, const json& item) {
    json value{{"start", string_at(item, "start_time")}, {"end", string_at(item, "end_time")}};
    for (const json& service : child(item, "services")) {
      const std::string name = account.need(Section::kServices, string_at(service, "id"), entry);
      if (!name.empty()) value["services"].push_back(name);
    }
    if (!entry.title.empty()) value["comment"] = entry.title;
    entry.put(std::move(value));
  });
}

}  // namespace node::migrate::pagerduty
