// Converts PagerDuty's people, teams and policies, and calls the other parts.
#include "node/migrate/pagerduty/schedules.h"
#include "node/migrate/pagerduty/services.h"
#include "node/migrate/people.h"
#include "node/migrate/policies.h"
#include "node/migrate/products.h"
#include "slack/base/json/json_reader.h"

namespace node::migrate {
namespace pagerduty {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;

Notification notification_for(const json& method) {
  std::string kind = string_at(method, "type");
  kind.resize(std::min(kind.find('_'), kind.size()));
  Notification notification{kind == "phone" ? "voice" : kind, string_at(method, "address")};
  if ((kind == "sms" || kind == "phone") && !notification.address.empty() &&
      !notification.address.starts_with('+'))
    notification.address.insert(0, '+' + std::to_string(count_at(method, "country_code", 1)));
  return notification;
}

void convert_user(Reader& api, Entry& entry, const json& user) {
  Person person{string_at(user, "name"), string_at(user, "email"), string_at(user, "time_zone")};
  std::map<std::string, json> methods;
  for (const json& method : child(user, "contact_methods")) {
    methods[string_at(method, "id")] = method;
    if (is_disabled(method) || slack::true_at(method, "blacklisted"))
      entry.note(
          "PagerDuty has disabled or blocked one of their contacts, and Muster uses it. Check it.");
    if (const Notification notification = notification_for(method); notification.kind == "sms")
      person.mobile = notification.address;
  }
  for (const json& rule : api.list(path_of("/users", user) + "/notification_rules?urgency=all",
                                   "notification_rules")) {
    const auto known = methods.find(id_at(rule, "contact_method"));
    Notification notification =
        notification_for(known == methods.end() ? child(rule, "contact_method") : known->second);
    notification.after = std::chrono::minutes(count_at(rule, "start_delay_in_minutes"));
    notification.is_for_quiet_pages = string_at(rule, "urgency") == "low";
    person.notifications.push_back(std::move(notification));
  }
  put_person(entry, std::move(person));
}

void convert_team(Reader& api, Account& account, Entry& entry, const json& team) {
  std::vector<Member> members;
  for (const json& one : api.list(path_of("/teams", team) + "/members?limit=100", "members"))
    members.push_back({id_at(one, "user"), string_at(one, "role") == "manager"});
  put_team(account, entry, members);
}

// A rule's delay follows it.
void convert_policy(Account& account, Entry& entry, const json& policy) {
  PolicyDraft draft(account, entry);
  std::chrono::seconds at{0};
  for (const json& rule : child(policy, "escalation_rules")) {
    const json& strategy = child(rule, "escalation_rule_assignment_strategy");
    const bool takes_turns =
        strategy == "round_robin" || string_at(strategy, "type") == "round_robin";
    for (const json& target : child(rule, "targets")) {
      const bool is_user = string_at(target, "type").starts_with("user");
      draft.notify(at, is_user ? Section::kPeople : Section::kSchedules, string_at(target, "id"),
                   takes_turns ? 1 : 0);
    }
    at += std::chrono::minutes(count_at(rule, "escalation_delay_in_minutes"));
  }
  const json& teams = child(policy, "teams");
  draft.put(at, count_at(policy, "num_loops"),
            teams.is_array() && !teams.empty() ? string_at(teams[0], "id") : "");
}

// The API does not tell by which key an event came, so it begins at the service that got it.
void add_recent_alerts(Reader& api, Account& account) {
  const std::string feature = "recent incidents";
  const json listed = api.get(
      "/incidents?sort_by=created_at%3Adesc&limit=" + std::to_string(account.recent_alerts_max),
      feature);
  for (const json& item : child(listed, "incidents")) {
    const std::string path = path_of("/incidents", item);
    json alerts;
    json log;
    api.attempt([&] {
      alerts = child(api.get(path + "/alerts?limit=1", feature), "alerts");
      json entries = api.list(path + "/log_entries?limit=100", "log_entries", feature);
      if (!api.error()) log = std::move(entries);
    });
    const auto at = instant_at(item, "created_at");
    if (!at || !alerts.is_array() || alerts.empty() || log.empty()) continue;
    const std::string title = string_at(item, "title");
    const json payload{{"summary", title},
                       {"severity", child(alerts[0], "severity")},
                       {"custom_details", child(child(alerts[0], "body"), "details")}};
    std::set<std::string> notified;
    for (const json& one : log) {
      if (string_at(one, "type").starts_with("notify_log_entry"))
        notified.insert(id_at(one, "user"));
    }
    account.recent_alerts.push_back({title,
                                     *at,
                                     id_at(item, "service"),
                                     "pagerduty",
                                     {{"event_action", "trigger"}, {"payload", payload}},
                                     notified,
                                     string_at(item, "urgency") != "low"});
  }
}

}  // namespace
}  // namespace pagerduty

void import_pagerduty(Reader& api, Account& account) {
  using nlohmann::json;
  account.add(Section::kPeople, api.list("/users?limit=100&include%5B%5D=contact_methods", "users"),
              "email",
              [&](Entry& entry, const json& item) { pagerduty::convert_user(api, entry, item); });
  account.add(
      Section::kTeams, api.list("/teams?limit=100", "teams", "teams"), "name",
      [&](Entry& entry, const json& item) { pagerduty::convert_team(api, account, entry, item); });
  pagerduty::add_schedules(api, account);
  account.add(
      Section::kPolicies,
      api.list("/escalation_policies?limit=100&include%5B%5D=escalation_rule_assignment_strategies",
               "escalation_policies"),
      "name",
      [&](Entry& entry, const json& item) { pagerduty::convert_policy(account, entry, item); });
  pagerduty::add_services(api, account);
  pagerduty::add_maintenance(api, account);
  if (account.recent_alerts_max > 0)
    api.attempt([&] { pagerduty::add_recent_alerts(api, account); });
}

}  // namespace node::migrate
