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
Notice notice_for(const json& contact) {
  const std::string method = string_at(contact, "method");
  Notice notice{method == "mobile" ? "push" : method, string_at(contact, "to")};
  if ((method == "sms" || method == "voice") && !notice.address.empty()) {
    std::erase_if(notice.address, [](char c) { return c == '-' || c == '+'; });
    notice.address.insert(0, "+");
  }
  return notice;
}

// A person has one list of contacts here. It gets the steps of the rule for all alerts, or else
// those of the first rule.
json steps_for_new_alerts(Reader& api, Entry& entry, const std::string& path) {
  json chosen;
  const auto is_for_all = [](const json& rule) {
    return child(child(rule, "criteria"), "conditions").empty() &&
           child(rule, "timeRestriction").empty();
  };
  for (const json& item : sorted_by(api.list(path, "data", "notification rules"), "order")) {
    if (string_at(item, "actionType") != "create-alert" || is_disabled(item)) continue;
    json rule = child(api.get(path_of(path, item)), "data");
    if (!rule.is_object()) continue;
    if (!rule.contains("steps")) rule["steps"] = api.list(path_of(path, item) + "/steps", "data");
    if (!is_for_all(rule)) {
      entry.note(
          "Their notification rules have conditions. The contacts are those of one rule. Use "
          "`urgent_only` for what minor alerts should not use.");
    }
    if (chosen.is_null() || is_for_all(rule)) chosen = std::move(rule);
    if (is_for_all(chosen)) break;
  }
  return child(chosen, "steps");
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
    const Notice notice = notice_for(contact);
    if (is_disabled(child(contact, "status"))) {
      disabled.emplace(notice.kind, notice.address);
    } else if (notice.kind == "sms") {
      person.mobile = notice.address;
    }
  }
  for (const json& step : steps_for_new_alerts(api, entry, path + "/notification-rules")) {
    Notice notice = notice_for(child(step, "contact"));
    notice.after = duration_at(child(step, "sendAfter"));
    if (!is_disabled(step) && !disabled.contains({notice.kind, notice.address}))
      person.notices.push_back(std::move(notice));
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
}

}  // namespace node::migrate
