#include "slack/workspace/directory/feature.h"

#include <algorithm>

#include "slack/base/ids/slack_id.h"
#include "slack/domain/oncall/admission.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/sign_in.h"
#include "slack/runtime/work/queue.h"
#include "slack/workspace/directory/member_list.h"
#include "slack/workspace/directory/user_groups.h"
#include "slack/workspace/users/lookup.h"

namespace slack::directory {
namespace {

const std::string kUserSignInPrefix = documents::kSignIns.key("user-");
constexpr std::chrono::seconds kSignInCheckRetry{30};

struct SignInCheck {
  // The other peers have dropped this check, so it stays here even if the owner changes. Owners do
  // change while Slack is down.
  bool begun = false;
};

// As a worker, it checks the users who have signed in.
class DirectoryFeature final : public SlackFeature, private work::Worker {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "directory", .initial_rows = 10'000};  // As for boards.
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.bot_scopes = {"users:read", "usergroups:read", "usergroups:write"},
            .needs_bot_token = true};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    workspaces_.emplace(context);
    members_.emplace(context);
    groups_.emplace(context);
    signed_in_.emplace(context, work::QueuePolicy{});
  }

  [[nodiscard]] work::Workers workers() override { return {this, &*members_, &*groups_}; }

 private:
  [[nodiscard]] work::Prefixes follows() const override {
    return {kUserSignInPrefix, users::kPeopleEntries};
  }

  bool changed(const work::Change& change) override {
    const auto& [key, row, touch] = change;
    const std::string_view prefix =
        key.starts_with(users::kPeopleEntries) ? users::kPeopleEntries : kUserSignInPrefix;
    if (!is_slack_id(key.substr(prefix.size()))) return true;
    const std::string user(key.substr(prefix.size()));
    signed_in_->set_row(user, row);
    signed_in_->wait_until(user, context_->now().steady + work::kOwnerWait);
    return true;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return signed_in_->oldest_row();
  }

  std::optional<crdt::Instant> tick() override {
    return signed_in_->run([this](const std::string& user) { check(user); });
  }

  // Asks Slack about a user whose session has begun or been renewed, because the event about a
  // deactivation can be lost.
  void check(const std::string& user) {
    const std::string key = std::string(kUserSignInPrefix) + user;
    const auto document = context_->copy_of(key);
    if (!document) return retry(user);
    const std::vector<SignIn> sessions = list_sessions(*document, context_->slack_time());
    if (sessions.empty()) return;
    const auto revoke = [this, user, key] {
      if (!context_->update(key, context_->slack_time(), revoke_sign_ins)) retry(user);
    };
    // These sessions are refused already, and must not return with a reactivation.
    if (oncall::OnCallSetup(*context_).is_deactivated(user)) return revoke();
    // Such a session began while Slack had said nothing about its user, who was in `people`.
    const bool unconfirmed = std::ranges::any_of(
        sessions, [](const SignIn& one) { return one.caller.team.empty() && !one.caller.guest; });
    const auto admitted = oncall::admit_user(*context_, user);
    if (unconfirmed && admitted && admitted->guest) return revoke();
    if (!signed_in_->at(user).begun) {
      if (!context_->owner_rank(kDirectoryOwnerKey).working) return retry(user);
      if (!context_->owns(kDirectoryOwnerKey)) return;
    }
    const auto look_up = [this, user, revoke, unconfirmed](const std::string& installation) {
      if (installation.empty()) return retry_lookup(user);
      users::lookup(*context_, {installation, user}, [=, this](const users::LookupResult& answer) {
        if (answer.outcome.transient()) return retry_lookup(user);
        if (unconfirmed && answer.membership && !answer.person.is_at_home()) revoke();
      });
    };
    const Caller& caller = sessions.back().caller;
    if (caller.team.empty()) return workspaces_->find_default(look_up);
    look_up(context_->installation_of({caller.team, caller.enterprise}));
  }

  void retry(const std::string& user) {
    signed_in_->wait_until(user, context_->now().steady + kSignInCheckRetry);
  }

  void retry_lookup(const std::string& user) {
    signed_in_->add(user).begun = true;
    retry(user);
  }

  FeatureContext* context_ = nullptr;
  std::optional<Workspaces> workspaces_;
  std::optional<MemberList> members_;
  std::optional<UserGroups> groups_;
  std::optional<work::Queue<std::string, SignInCheck>> signed_in_;  // Users.
};

}  // namespace

std::unique_ptr<Feature> make_feature() { return std::make_unique<DirectoryFeature>(); }

}  // namespace slack::directory
