#include "slack/workspace/users/lookup.h"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/domain/oncall/setup.h"
#include "slack/workspace/users/leavers.h"

namespace slack::users {
namespace {

// An answer can be older than an event that has overtaken it, and must not undo a deactivation.
constexpr std::chrono::minutes kUserAnswerAgeMax{1};

// The display name can be a persona, such as "Ann (on call)", so the real name comes first.
std::string real_name_of(const nlohmann::json& user) {
  for (std::string name :
       {string_at(child(user, "profile"), "real_name"), string_at(user, "real_name"),
        string_at(child(user, "profile"), "display_name"), string_at(user, "name")}) {
    if (!name.empty()) return name;
  }
  return {};
}

std::string workspace_of(const nlohmann::json& user) {
  if (std::string team = string_at(user, "team_id"); team.starts_with('T')) return team;
  for (const nlohmann::json& team : child(child(user, "enterprise_user"), "teams")) {
    if (team.is_string()) return team.get<std::string>();
  }
  return {};
}

Membership membership_of(const nlohmann::json& user) {
  constexpr std::int64_t kDaySeconds = 86'400;
  const nlohmann::json& in_enterprise = child(user, "enterprise_user");
  const auto is_admin = [&user](const nlohmann::json& roles) {
    return !true_at(user, "deleted") && !true_at(user, "is_bot") &&
           (true_at(roles, "is_admin") || true_at(roles, "is_owner"));
  };
  const std::int64_t offset = number_at(user, "tz_offset").value_or(0);
  return {.team = string_at(user, "team_id"),
          .enterprise = string_at(in_enterprise, "enterprise_id"),
          .guest = true_at(user, "is_stranger") || true_at(user, "is_restricted") ||
                   true_at(user, "is_ultra_restricted"),
          .team_admin = is_admin(user),
          .enterprise_admin = is_admin(in_enterprise),
          .utc_offset = std::chrono::seconds(std::clamp(offset, -kDaySeconds, kDaySeconds)),
          .workspace = workspace_of(user)};
}

Person person_of(const nlohmann::json& user, const std::string& installation,
                 crdt::WallTime asked) {
  const Membership membership = membership_of(user);
  const AccountStatus account_status = true_at(user, "deleted") ? AccountStatus::kDeactivated
                                       : membership.guest       ? AccountStatus::kGuest
                                                                : AccountStatus::kMember;
  return {real_name_of(user),
          installation,
          asked,
          string_at(user, "tz"),
          account_status,
          membership.workspace,
          membership.enterprise,
          hash_of_mail(string_at(child(user, "profile"), "email"))};
}

bool store_user(FeatureContext& context, const std::string& installation,
                const nlohmann::json& user) {
  return end_sign_ins_of_leaver(context, user) &&
         store_person(context, string_at(user, "id"), person_of(user, installation, {}));
}

}  // namespace

bool Membership::is_outsider(const Tenant& tenant) const {
  const bool same_enterprise = !enterprise.empty() && enterprise == tenant.enterprise;
  return guest || (!team.empty() && team != tenant.team && !same_enterprise);
}

bool Membership::administers(const std::string& installation) const {
  return installation.starts_with('E') ? enterprise_admin && enterprise == installation
                                       : team_admin && team == installation;
}

std::string installation_for(FeatureContext& context, const std::string& user) {
  const auto known = find_person_entries(context, user);
  if (!known.empty()) return known.begin()->second.installation;
  const AppSettings& settings = context.settings();
  const bool has_one = incident::serves_one_workspace(settings) && !settings.workspaces.empty();
  return has_one ? *settings.workspaces.begin() : std::string(incident::kDefaultWorkspace);
}

void lookup(FeatureContext& context, const Query& query, OnAnswer on_answer) {
  context.slack().call_soon(
      {query.installation, kUserInfo}, lookup_arguments(query),
      [&context, query, on_answer = std::move(on_answer)](const ApiOutcome& outcome) {
        on_answer(finish_lookup(context, query, outcome));
      });
}

std::string lookup_arguments(const Query& query) { return json_text({{"user", query.user}}); }

LookupResult finish_lookup(FeatureContext& context, const Query& query, const ApiOutcome& outcome) {
  if (outcome.verdict != ApiVerdict::kDone) {
    return {outcome, find_person(context, query.user, query.installation).value_or(Person{})};
  }
  const nlohmann::json body = outcome.json();
  const nlohmann::json& user = child(body, "user");
  if (query.recorded) record_user(context, query.installation, user);
  return {outcome, person_of(user, query.installation, context.slack_time()), membership_of(user)};
}

bool record_user(FeatureContext& context, const std::string& installation,
                 const nlohmann::json& user) {
  if (!store_user(context, installation, user)) return false;
  const std::string id = string_at(user, "id");
  const Person account = account_in(find_person_entries(context, id));
  if (account.installation != installation) return true;  // Another workspace knows better.
  const bool left = account.account_status == AccountStatus::kDeactivated;
  const crdt::WallTime time = left ? account.asked : context.slack_time() - kUserAnswerAgeMax;
  // Slack's events are dated in whole seconds.
  return oncall::store_deactivation(context, id, left,
                                    std::chrono::floor<std::chrono::seconds>(time));
}

bool record_former_user(FeatureContext& context, const std::string& installation,
                        const nlohmann::json& user) {
  const Person full = person_of(user, installation, {});
  return end_sign_ins_of_leaver(context, user) &&
         store_person(context, string_at(user, "id"),
                      {"", installation, {}, "", full.account_status, full.team, full.enterprise});
}

bool record_user_event(FeatureContext& context, const std::string& installation,
                       const nlohmann::json& user) {
  const bool known = find_person(context, string_at(user, "id"), installation).has_value();
  if (!known && person_of(user, installation, {}).account_status == AccountStatus::kMember)
    return true;
  return store_user(context, installation, user);
}

}  // namespace slack::users
