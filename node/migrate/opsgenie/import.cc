// Converts Opsgenie's people, teams and escalations, and calls the other parts.
#include <algorithm>

#include "node/migrate/opsgenie/schedules.h"
#include "node/migrate/opsgenie/services.h"
#include "node/migrate/people.h"
#include "node/migrate/policies.h"
#include "node/migrate/products.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate {
namespace opsgenie {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;

// A number looks like "1-5005550001".
Notification notification_for(const json& contact) {
  const std::string method = string_at(contact, "method");
  Notification notification{method == "mobile" ? "push" : method, string_at(contact, "to")};
  if ((method == "sms" || method == "voice") && !notification.address.empty()) {
    std::erase_if(notification.address, [](char c) { return c == '-' || c == '+'; });
    notification.address.insert(0, "+");
  }
  return notification;
}

constexpr std::size_t kRepeatedNotificationsMax = 6;  // A person has up to ten contacts.

std::vector<Notification> notifications_of_rule(Entry& entry, const json& rule) {
  std::vector<Notification> notifications;
  std::chrono::seconds last{0};
  for (const json& step : child(rule, "steps")) {
    if (is_disabled(step)) continue;
    Notification& notification =
        notifications.emplace_back(notification_for(child(step, "contact")));
    notification.after = duration_at(child(step, "sendAfter"));
    last = std::max(last, notification.after);
  }
  const auto pause = duration_at(child(rule, "repeat"), "loopAfter");
  if (notifications.empty() || pause.count() == 0 || is_disabled(child(rule, "repeat")))
    return notifications;
  entry.note(
      "Their notification steps repeat without end. Here they repeat a few times, and the policy's "
      "`repeat` does the rest.");
  for (std::size_t i = 0; notifications.size() < kRepeatedNotificationsMax; ++i)
    notifications.emplace_back(Notification(notifications[i])).after += last + pause;
  return notifications;
}

// There, the first rule that matches wins. A person has one list here, so it gets the steps of
// every rule that can match.
std::vector<Notification> notifications_for_new_alerts(Reader& api, Entry& entry,
                                                       const std::string& path) {
  std::vector<Notification> notifications;
  for (const json& item : sorted_by(api.list(path, "data", "notification rules"), "order")) {
    if (string_at(item, "actionType") != "create-alert" || is_disabled(item)) continue;
    json rule = child(api.get(path_of(path, item)), "data");
    if (!rule.is_object()) continue;
    if (!rule.contains("steps")) rule["steps"] = api.list(path_of(path, item) + "/steps", "data");
    std::ranges::move(notifications_of_rule(entry, rule), std::back_inserter(notifications));
    if (child(child(rule, "criteria"), "conditions").empty() &&
        child(rule, "timeRestriction").empty())
      break;
    entry.note(
        "Their notification rules have conditions. The contacts are those of all rules, so every "
        "urgent alert gets their calls and texts. Shorten the service's `urgent` to spare them.");
  }
  return notifications;
}

void convert_user(Reader& api, Entry& entry, const json& user) {
  if (slack::true_at(user, "blocked"))
    return entry.note(
        "They are left out, because they are blocked. Add them by hand if they are back.");
  const std::string path = path_of("/v2/users", user);
  Person person{string_at(user, "fullName"), string_at(user, "username"),
                string_at(user, "timeZone")};
  std::set<std::pair<std::string, std::string>> disabled;
  for (const json& contact : api.list(path + "/contacts", "data", "contacts")) {
    const Notification notification = notification_for(contact);
    if (is_disabled(child(contact, "status"))) {
      disabled.emplace(notification.kind, notification.address);
    } else if (notification.kind == "sms") {
      person.mobile = notification.address;
    }
  }
  for (Notification& notification :
       notifications_for_new_alerts(api, entry, path + "/notification-rules")) {
    if (!disabled.contains({notification.kind, notification.address}))
      person.notifications.push_back(std::move(notification));
  }
  put_person(entry, std::move(person));
}

void convert_team(Reader& api, Account& account, Entry& entry, const json& item) {
  const json team = api.get(path_of("/v2/teams", item));
  std::vector<Member> members;
  for (const json& one : child(child(team, "data"), "members"))
    members.push_back({id_at(one, "user"), string_at(one, "role") == "admin"});
  put_team(account, entry, members);
}

void add_rule(Account& account, Entry& entry, PolicyDraft& draft, const json& rule,
              TeamSchedules& owned) {
  const auto at = duration_at(child(rule, "delay"));
  const std::string type = string_at(child(rule, "recipient"), "type");
  const std::string id = id_at(rule, "recipient");
  const std::string whom = string_at(rule, "notifyType");
  const bool is_default = whom == "default" || whom.empty();
  const Entry* team = type == "team" ? account.find(Section::kTeams, id) : nullptr;
  if (string_at(rule, "condition") == "if-not-closed")
    entry.note(
        "A step runs until the alert is closed. Here, an acknowledgement stops it. Set "
        "`ack_timeout`.");
  if (type == "user") {
    draft.notify(at, Section::kPeople, id);
  } else if (type == "schedule" && whom == "next") {
    draft.notify_next(at, id);
  } else if (type == "schedule") {
    draft.notify(at, Section::kSchedules, id);
    if (is_default) return;
    entry.note(
        "A step notifies the " + slack::quote_typed(whom) +
        " person of a schedule. Here, it notifies who is on call. Add a second schedule whose "
        "participants are moved by one, and name that.");
  } else if (team != nullptr && is_default && !owned[id].empty()) {
    for (const std::string& schedule : owned[id]) draft.notify(at, Section::kSchedules, schedule);
    entry.note(
        "A step hands over to the team " + team->name +
        ". Here, it notifies who is on call in that team's schedules. Add its further steps.");
  } else if (team != nullptr && whom == "admins" && team->value.contains("managers")) {
    for (const json& handle : team->value["managers"])
      draft.notify_named(at, Section::kPeople, handle);
  } else {
    draft.notify(at, Section::kTeams, id, whom == "random" ? 1 : 0);
    if (whom == "all") return;
    entry.note(
        "A step notifies a part of a team (" + slack::quote_typed(whom) + "). Here, it notifies " +
        (whom == "random" ? "its members in turn" : "all members") + ". Name people instead.");
  }
}

// Each delay counts from the alert.
void convert_escalation(Account& account, Entry& entry, const json& item, TeamSchedules& owned) {
  PolicyDraft draft(account, entry);
  std::chrono::seconds last{0};
  for (const json& rule : child(item, "rules")) {
    add_rule(account, entry, draft, rule, owned);
    last = std::max(last, duration_at(child(rule, "delay")));
  }
  const json& repeat = child(item, "repeat");
  if (slack::true_at(repeat, "closeAlertAfterAll") ||
      slack::true_at(repeat, "resetRecipientStates")) {
    entry.note(
        "Its repetition closes alerts or undoes acknowledgements. Use a service's "
        "`close_after`, or `ack_timeout`.");
  }
  draft.put(last + duration_at(repeat, "waitInterval"), count_at(repeat, "count"),
            id_at(item, "ownerTeam"));
}

void add_recent_alerts(Reader& api, Account& account) {
  const std::string feature = "recent alerts";
  const json listed = api.get(
      "/v2/alerts?sort=createdAt&order=desc&limit=" + std::to_string(account.recent_alerts_max),
      feature);
  for (const json& item : child(listed, "data")) {
    const std::string path = path_of("/v2/alerts", item);
    json body;
    json recipients;
    api.attempt([&] {
      body = child(api.get(path, feature), "data");
      recipients = child(api.get(path + "/recipients", feature), "data");
    });
    const auto at = instant_at(item, "createdAt");
    if (!at || !body.is_object() || !recipients.is_array()) continue;
    RecentAlert alert{string_at(body, "message"), *at, string_at(item, "ownerTeamId"), "opsgenie",
                      body};
    for (const json& one : child(body, "responders")) {
      if (alert.service.empty() && string_at(one, "type") == "team")
        alert.service = string_at(one, "id");
    }
    std::set<std::string>& notified = alert.notified.emplace();
    for (const json& one : recipients) notified.insert(id_at(one, "user"));
    account.recent_alerts.push_back(std::move(alert));
  }
}

}  // namespace
}  // namespace opsgenie

void import_opsgenie(Reader& api, Account& account) {
  using nlohmann::json;
  account.add(Section::kPeople, api.list("/v2/users?limit=100", "data"), "username",
              [&](Entry& entry, const json& item) { opsgenie::convert_user(api, entry, item); });
  const json teams = api.list("/v2/teams", "data", "teams");
  account.add(Section::kTeams, teams, "name", [&](Entry& entry, const json& item) {
    opsgenie::convert_team(api, account, entry, item);
  });
  opsgenie::TeamSchedules owned = opsgenie::add_schedules(api, account);
  account.add(Section::kPolicies, api.list("/v2/escalations", "data"), "name",
              [&](Entry& entry, const json& item) {
                opsgenie::convert_escalation(account, entry, item, owned);
              });
  opsgenie::add_services(api, account, teams);
  opsgenie::add_heartbeats(api, account);
  if (account.recent_alerts_max > 0)
    api.attempt([&] { opsgenie::add_recent_alerts(api, account); });
  account.note(
      "The API does not show central notification templates, which replace people's own rules. If "
      "you use them, check the contacts.");
}

}  // namespace node::migrate
