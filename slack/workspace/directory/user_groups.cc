#include "slack/workspace/directory/user_groups.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/oncall/entries/user_group.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/users/lookup.h"

namespace slack::directory {
namespace {

constexpr std::string_view kUserGroupsOwnerKey = "user-groups";
constexpr std::chrono::hours kGroupRenewedEvery{6};  // Undoes what someone has changed in Slack.
constexpr std::chrono::minutes kGroupRecheckEvery{15};

}  // namespace

UserGroups::UserGroups(FeatureContext& context)
    : context_(context), queue_(context, {.items_per_pass = 4, .rests = true}) {}

bool UserGroups::changed(const work::Change& change) {
  const std::string schedule(change.key.substr(change.key.rfind('/') + 1));
  users::SharedReader reader(users::view_of(context_));
  const std::string present = oncall::present_name(reader, oncall::kScheduleKeys, schedule);
  const auto stored =
      parse_stored(reader.value(oncall::kScheduleKeys, present), oncall::read_schedule);
  if (const auto earlier = groups_.extract(schedule))
    queue_.wait_until(earlier.mapped(), context_.now().steady);
  if (stored && !stored->slack_group.empty())
    queue_.wait_until(groups_[present] = stored->slack_group, context_.now().steady);
  return true;
}

std::optional<crdt::Instant> UserGroups::tick() {
  for (const std::string& key : scan_.next(context_)) changed({key});
  if (!scan_.done()) return context_.now().steady + work::kSlicePause;
  return queue_.run([this](const std::string& group) { examine(group); });
}

void UserGroups::examine(const std::string& group) {
  const crdt::Instant now = context_.now().steady;
  work::Attempts& attempts = queue_.at(group);
  if (attempts.running) return queue_.wait_for_answer(group);
  oncall::OnCallSetup setup(context_);
  const auto account_of = [&](const std::string& user) {
    return users::account_in(users::find_person_entries(context_, user));
  };
  std::set<std::string> people;
  for (const auto& [schedule, named] : groups_) {
    if (named != group) continue;
    queue_.wait_until(group, now + kGroupRecheckEvery);
    for (const std::string& user : setup.on_call(schedule, setup.peer().now)) {
      // One guest would make Slack refuse the whole list.
      if (PersonId(user).is_slack_user() &&
          account_of(user).account_status != users::AccountStatus::kGuest)
        people.insert(user);
    }
  }
  const auto statuses = context_.copy_of(documents::kUserGroups.key());
  // Slack refuses to empty a group.
  if (people.empty() || !statuses || setup.incomplete()) return;
  Update update{group, "", users::installation_for(context_, *people.begin())};
  if (update.installation.starts_with('E')) update.team = account_of(*people.begin()).team;
  for (const std::string& user : people)
    update.members.append(update.members.empty() ? "" : ",").append(user);
  // After a partition, either side may have written to Slack last.
  const auto stored = statuses->at(oncall::user_group_path(group));
  const auto status = stored.size() == 1 ? unpack<oncall::UserGroupStatus>(stored.front().value)
                                         : oncall::UserGroupStatus();
  if (status.members == update.members && status.error.empty() &&
      std::chrono::abs(setup.peer().now - status.at) < kGroupRenewedEvery) {
    return;
  }
  if (!context_.owns(kUserGroupsOwnerKey)) return queue_.wait_until(group, now + work::kOwnerWait);
  if (!queue_.may_try(group, attempts)) return;
  attempts.running = true;
  const bool is_id = PersonId(group).is_slack_group() && std::ranges::none_of(group, is_lower);
  is_id ? set_members(update, group) : find_id(update);
}

void UserGroups::find_id(const Update& update) {
  context_.slack().call_soon({update.installation, kListUserGroups},
                             team_arguments(update.team, nlohmann::json::object()),
                             [=, this](const ApiOutcome& outcome) {
                               if (outcome.verdict != ApiVerdict::kDone)
                                 return finish(update, outcome);
                               const nlohmann::json response = outcome.json();
                               for (const nlohmann::json& one : child(response, "usergroups")) {
                                 if (equal_ignoring_case(string_at(one, "handle"), update.group))
                                   return set_members(update, string_at(one, "id"));
                               }
                               finish(update, {ApiVerdict::kRefused, "no group has this handle"});
                             });
}

void UserGroups::set_members(const Update& update, const std::string& id) {
  context_.slack().call_soon(
      {update.installation, kSetGroupMembers},
      team_arguments(update.team, {{"usergroup", id}, {"users", update.members}}),
      [=, this](const ApiOutcome& outcome) { finish(update, outcome); });
}

// A request without an answer may have taken effect, so the members are then unknown.
void UserGroups::finish(const Update& update, const ApiOutcome& outcome) {
  const crdt::Instant now = context_.now().steady;
  const bool is_done = outcome.verdict == ApiVerdict::kDone;
  queue_.wait_until(update.group, now);
  work::Attempts& attempts = queue_.at(update.group);
  const oncall::UserGroupStatus status{context_.cluster_time(), is_done ? update.members : "",
                                       is_done || outcome.transient() ? "" : outcome.error};
  const bool is_stored = context_.update(
      documents::kUserGroups.key(), status.at,
      [&](crdt::Edit& edit) { edit.write(oncall::user_group_path(update.group), pack(status)); });
  if (is_done && is_stored) {
    attempts = {};
  } else {
    attempts.fail(now, outcome.transient() ? std::chrono::minutes(1) : kGroupRecheckEvery);
  }
}

}  // namespace slack::directory
