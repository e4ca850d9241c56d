#include "slack/workspace/directory/member_list.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/oidc_settings.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/users/lookup.h"

namespace slack::directory {
namespace {

constexpr std::chrono::hours kMemberListEvery{24};
constexpr std::chrono::hours kMemberListCheckEvery{1};
constexpr std::chrono::seconds kMemberListRetry{30};
constexpr std::chrono::seconds kMemberListOwnerPoll{2};
constexpr int kMembersPerPage = 200;  // As Slack recommends.

// Single sign-on needs the addresses, which Slack sends only once the app has their scope.
bool needs_addresses(const AppSettings& settings) {
  return !settings.of<OidcSettings>().issuer.empty() &&
         settings.of<OidcSettings>().user_claim.empty();
}

std::string with_addresses_path(const std::string& workspace) { return workspace + "/addresses"; }

}  // namespace

void MemberList::hurry() {
  if (!std::exchange(hurried_, true)) next_round_ = context_.now().steady;
}

std::optional<crdt::Instant> MemberList::tick() {
  const crdt::Instant now = context_.now().steady;
  if (!context_.settings().of<OidcSettings>().issuer.empty()) hurry();
  if (calling_) return std::nullopt;
  if (!next_round_) next_round_ = now + kFirstRoundAfter;
  if (now < *next_round_) return next_round_;
  if (!context_.owns(kDirectoryOwnerKey)) {
    const bool settled = context_.owner_rank(kDirectoryOwnerKey).working;
    return next_round_ = now + (settled ? kMemberListRetry : kMemberListOwnerPoll);
  }
  unread_.empty() ? start_round() : read_page();
  return calling_ ? std::nullopt : next_round_;
}

void MemberList::start_round() {
  calling_ = true;
  workspaces_.find_default([this](const std::string& only) {
    calling_ = false;
    std::set<std::string> all(context_.settings().workspaces);
    all.insert(only);
    for (const std::string& key :
         context_.document_keys(documents::kSlackToken.prefix, {}, SIZE_MAX)) {
      const auto account = Account::from_key(documents::kSlackToken.prefix, key);
      if (account && *account == account->bot()) all.insert(account->installation);
    }
    const auto lists = context_.copy_of(documents::kMemberLists.key());
    for (const std::string& workspace : all) {
      const std::string path =
          needs_addresses(context_.settings()) ? with_addresses_path(workspace) : workspace;
      const crdt::Leaf* last = lists && !workspace.empty() ? lists->winner(path) : nullptr;
      const bool fresh = last != nullptr &&
                         std::chrono::abs(context_.slack_time() -
                                          unpack<crdt::WallTime>(last->value)) < kMemberListEvery;
      // An organization has no list of its own.
      if (workspace.starts_with('T') && !fresh) unread_.push_back(workspace);
    }
    if (!unread_.empty()) return;
    const bool unanswered =
        all.size() == 1 && only.empty() && context_.settings().workspaces.empty();
    next_round_ =
        context_.now().steady + (unanswered ? std::chrono::minutes(1) : kMemberListCheckEvery);
  });
}

void MemberList::read_page() {
  const CallTarget target{unread_.back(), kListUsers};
  nlohmann::json arguments{{"limit", kMembersPerPage}};
  if (!cursor_.empty()) arguments["cursor"] = cursor_;
  calling_ = context_.slack().call(target, json_text(arguments), [this](const ApiOutcome& outcome) {
    calling_ = false;
    take_page(outcome);
  });
  if (!calling_)
    next_round_ = std::max(context_.slack().next_call_at(target),
                           context_.now().steady + kMemberListOwnerPoll);
}

void MemberList::take_user(const std::string& workspace, const nlohmann::json& user,
                           bool is_named) {
  const std::string id = string_at(user, "id");
  if (true_at(user, "is_bot") || id == "USLACKBOT") return;
  has_addresses_ |= !string_at(child(user, "profile"), "email").empty();
  const bool left = true_at(user, "deleted");
  const bool has_room = left ? ++leavers_ <= kLeaversMax : ++members_ <= kMembersMax;
  const auto known = users::find_person(context_, id, workspace);
  // A user who is in `people` but not in the directory would sign in as a full member.
  if (is_named || (!left && has_room) ||
      (known && (!left || known->account_status != users::AccountStatus::kDeactivated))) {
    users::record_user(context_, workspace, user);
  } else if (left && !known && has_room) {
    users::record_former_user(context_, workspace, user);  // A later schedule may name them.
  }
}

void MemberList::take_page(const ApiOutcome& outcome) {
  const std::string workspace = unread_.back();
  if (outcome.transient()) {
    next_round_ = context_.now().steady + kMemberListRetry;
    return;
  }
  const nlohmann::json page = outcome.json();
  const std::set<std::string> named = oncall::OnCallSetup(context_).named_people();
  for (const nlohmann::json& user : child(page, "members")) {
    take_user(workspace, user, named.contains(string_at(user, "id")));
  }
  cursor_ = string_at(child(page, "response_metadata"), "next_cursor");
  if (!cursor_.empty()) return;
  members_ = leavers_ = 0;
  const bool had_addresses = std::exchange(has_addresses_, false);
  unread_.pop_back();
  if (unread_.empty()) next_round_ = context_.now().steady + kMemberListCheckEvery;
  if (outcome.verdict != ApiVerdict::kDone) {
    return context_.warn("Slack refused to list the members of " + workspace + ": " +
                         outcome.error);
  }
  context_.update(documents::kMemberLists.key(), context_.slack_time(), [&](crdt::Edit& edit) {
    edit.write(workspace, pack(context_.slack_time()));
    if (had_addresses) edit.write(with_addresses_path(workspace), pack(context_.slack_time()));
  });
}

}  // namespace slack::directory
