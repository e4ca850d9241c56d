// Looks up a Slack user with users.info, and keeps the directory (people.h) up to date.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "slack/domain/people/people.h"
#include "slack/workspace/feature/slack_services.h"

namespace slack::users {

struct Query {
  std::string installation;
  std::string user;
  bool recorded = true;  // Whether the answer is written to the directory.
};

// What Slack says about a user at this moment.
struct Membership {
  std::string team;
  std::string enterprise;
  bool guest = false;  // Includes users from other organizations.
  bool team_admin = false;
  bool enterprise_admin = false;
  std::chrono::seconds utc_offset{0};
  // One of the user's workspaces. On Enterprise Grid, `team` can be the organization.
  std::string workspace{};

  // Whether the user is a guest, or belongs to neither the tenant's workspace nor its organization.
  [[nodiscard]] bool is_outsider(const Tenant& tenant) const;
  // Whether the user is an active admin or owner of this workspace or organization.
  [[nodiscard]] bool administers(const std::string& installation) const;
};

struct LookupResult {
  ApiOutcome outcome;
  Person person{};  // From the directory unless Slack answered. Its fields may be empty.
  std::optional<Membership> membership{};  // Set only if Slack answered.
};

using OnAnswer = std::function<void(const LookupResult&)>;

// Returns the installation through which to reach a user, as far as it is known.
[[nodiscard]] std::string installation_for(FeatureContext& context, const std::string& user);

// Asks Slack with SlackServices::call_soon(). To read only the directory, use find_person().
void lookup(FeatureContext& context, const Query& query, OnAnswer on_answer);

// The two halves of lookup(), for a caller that schedules the kUserInfo call itself.
[[nodiscard]] std::string lookup_arguments(const Query& query);
LookupResult finish_lookup(FeatureContext& context, const Query& query, const ApiOutcome& outcome);

// Stores a user object of Slack's in the directory. If the user has been deactivated or has become
// a guest, it also ends their sign-ins. It tells paging of a deactivation or a reactivation.
// Returns false if the store refused a change.
bool record_user(FeatureContext& context, const std::string& installation,
                 const nlohmann::json& user);
// For a deactivated user whom Muster has never known. It stores no name, only that they have left.
bool record_former_user(FeatureContext& context, const std::string& installation,
                        const nlohmann::json& user);
// Like record_user(), but it adds only guests and deactivated users to the directory. The caller
// tells paging, because it knows the event's time.
[[nodiscard]] bool record_user_event(FeatureContext& context, const std::string& installation,
                                     const nlohmann::json& user);

}  // namespace slack::users
