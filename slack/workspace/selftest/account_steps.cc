// The steps about the app's credentials, the workspace's people, and the person's profile.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/domain/oncall/entries/user_group.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/feature/token_store.h"
#include "slack/workspace/feature/workspaces.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/outbound/block_kit.h"
#include "slack/workspace/outbound/reply.h"
#include "slack/workspace/outbound/scopes.h"
#include "slack/workspace/selftest/script.h"
#include "slack/workspace/users/lookup.h"

namespace slack::selftest {
namespace {

using Prepared = crdt::Result<StepCall>;

// A green square of 512 pixels, which is the least that Slack takes.
constexpr std::string_view kTestPhotoBase64 =
    "iVBORw0KGgoAAAANSUhEUgAAAgAAAAIAAQMAAADOtka5AAAAA1BMVEUufVvzgdn3AAAANklEQVR42u3BAQEAAACCIP"
    "+vbkhAAQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB8G4IAAAFjdVCkAAAAAElFTkSuQmCC";

Prepared prepare_identification(Trial& trial) {
  return StepCall{.target = {users::installation_for(trial.context, trial.run.plan.user)}};
}

StepResult take_identity(Trial& trial, const ApiOutcome& outcome) {
  const AppSettings& settings = trial.context.settings();
  const Tenant tenant = tenant_of_token(outcome.json());
  if (!settings.workspaces.empty() && !settings.lists(tenant.team, tenant.enterprise)) {
    return failed(
        "The bot token belongs to " + tenant.installation() + ", whose requests Muster refuses.",
        "Add that id to slack.workspaces, or use the token of a listed workspace.");
  }
  trial.keep(kInstallationFact, tenant.installation());
  trial.facts["scopes"] = outcome.granted_scopes;
  if (tenant.organization_wide) trial.facts["organization"] = tenant.enterprise;
  return passed("The workspace is " + tenant.installation() + '.');
}

Step identity_step() {
  Step step =
      step_of({.method = kTestAuth, .prepare = prepare_identification, .check = take_identity});
  step.run = [call = step.run](Trial& trial, const Finish& finish) {
    if (trial.context.slack().calls_slack()) return call(trial, finish);
    finish(failed("This peer has no bot token.",
                  "Run `muster settings set slack bot_token_file=-`, and paste the Bot User OAuth "
                  "Token from OAuth & Permissions at api.slack.com/apps."));
  };
  return step;
}

users::Query query_of_trial(const Trial& trial) {
  return {trial.fact(kInstallationFact), trial.run.plan.user};
}

Prepared prepare_user_lookup(Trial& trial) {
  if (!PersonId(trial.run.plan.user).is_slack_user())
    return crdt::Error(skipped_for_lack_of(kSlackUserFact).reason);
  return StepCall{users::lookup_arguments(query_of_trial(trial))};
}

StepResult take_user(Trial& trial, const ApiOutcome& outcome) {
  if (outcome.verdict != ApiVerdict::kDone) {
    trial.facts.erase(kSlackUserFact);
    return failed("Slack has no user " + trial.run.plan.user + " in this workspace.",
                  "Check --user. Your profile in Slack has Copy member ID in its menu.");
  }
  const auto member =
      users::finish_lookup(trial.context, query_of_trial(trial), outcome).membership;
  if (member && trial.facts.contains("organization")) trial.keep(kTeamFact, member->workspace);
  return expect_in_answer(member.has_value(), "the user");
}

// No method only checks a client. This one reveals a wrong client, but cannot confirm one.
Prepared prepare_client_check(Trial& trial) {
  const AppSettings& settings = trial.context.settings();
  if (!settings.oauth()) return crdt::Error("OAuth is not set up. Only personas need it.");
  return StepCall{json_text({{"client_id", settings.client_id},
                             {"client_secret", settings.client_secret},
                             {"code", "muster-selftest"}}),
                  {.bot = false}};
}

Prepared prepare_group_list(Trial& trial) {
  oncall::OnCallSetup setup(trial.context);
  for (const std::string& name : setup.names(oncall::kScheduleKeys)) {
    const std::string group = setup.schedule(name).value_or(oncall::Schedule()).slack_group;
    if (group.empty()) continue;
    trial.facts["group"] = group;
    return StepCall{team_arguments(trial.fact(kTeamFact), nlohmann::json::object())};
  }
  return crdt::Error("No schedule names a user group.");
}

StepResult take_group_id(Trial& trial, const ApiOutcome& outcome) {
  const std::string group = trial.fact("group");
  const nlohmann::json answer = outcome.json();
  for (const nlohmann::json& one : child(answer, "usergroups")) {
    if (string_at(one, "id") != group && !equal_ignoring_case(string_at(one, "handle"), group))
      continue;
    trial.facts["group id"] = string_at(one, "id");
    return passed();
  }
  return failed("Slack has no user group " + group + '.',
                "Create the group in Slack, which needs a paid plan, or correct the schedule's "
                "`slack_group`.");
}

// It repeats the members that Muster has last given the group.
Prepared prepare_group_update(Trial& trial) {
  if (!trial.facts.contains("group")) return crdt::Error("No schedule names a user group.");
  const auto statuses = trial.context.copy_of(documents::kUserGroups.key());
  const crdt::Leaf* stored =
      statuses ? statuses->winner(oncall::user_group_path(trial.fact("group"))) : nullptr;
  const auto status = unpack<oncall::UserGroupStatus>(stored == nullptr ? "" : stored->value);
  if (status.members.empty() || !trial.facts.contains("group id"))
    return crdt::Error("Muster has not set the group's members yet. `muster doctor` says why.");
  return StepCall{team_arguments(
      trial.fact(kTeamFact), {{"usergroup", trial.fact("group id")}, {"users", status.members}})};
}

// The tab is drawn anew whenever the person opens it.
Prepared prepare_home_tab(Trial& trial) {
  return StepCall{view_arguments("user_id", trial.fact(kSlackUserFact),
                                 kit::home(plain_message("Loading your incidents.").blocks))};
}

Prepared call_as_person(Trial& trial, std::string arguments) {
  if (!trial.run.plan.with_persona) return crdt::Error("Add --persona to test it.");
  const std::string token =
      TokenStore(trial.context).access_token({trial.fact(kInstallationFact), trial.run.plan.user});
  if (token.empty())
    return crdt::Error("Your profile is not connected. Type /persona in Slack to connect it.");
  return StepCall{std::move(arguments), {.token = token}};
}

StepResult take_profile(Trial& trial, const ApiOutcome& outcome) {
  const nlohmann::json profile = child(outcome.json(), "profile");
  if (!profile.contains("display_name")) return expect_in_answer(false, "the display name");
  trial.facts["name"] = json_text({{"profile", {{"display_name", profile["display_name"]}}}});
  // Slack may omit the flag. The hash of a generated avatar starts with "g".
  const bool is_generated = profile.contains("is_custom_image")
                                ? !true_at(profile, "is_custom_image")
                                : string_at(profile, "avatar_hash").starts_with('g');
  if (is_generated) trial.facts["no photo"] = "true";
  return passed();
}

Prepared prepare_same_name(Trial& trial) {
  Prepared call = call_as_person(trial, trial.fact("name"));
  if (call && call->arguments.empty()) return crdt::Error(skipped_for_lack_of("name").reason);
  return call;
}

// Slack does not give back a photo as it was uploaded, so an existing one is left alone.
Prepared prepare_test_photo(Trial& trial) {
  Prepared call = call_as_person(trial, from_base64(kTestPhotoBase64));
  if (!call) return call;
  if (!trial.facts.contains("no photo"))
    return crdt::Error("The test changes the photo only of someone who has none.");
  trial.keep("photo", "true");
  return call;
}

Prepared prepare_photo_removal(Trial& trial) {
  if (trial.facts.contains("photo")) return call_as_person(trial, "{}");
  return crdt::Error("The test has set no photo.");
}

}  // namespace

Section account_steps() {
  const auto without_token = [](Trial& trial) -> Prepared {
    if (!trial.context.slack().calls_slack()) return crdt::Error("This peer has no bot token.");
    return StepCall{.target = {.bot = false}};
  };
  const auto is_known = [](Trial&, const ApiOutcome&) {
    return passed("Slack knows the client. Only connecting a profile confirms its secret.");
  };
  return {"Slack account",
          {step_of({.method = kTestApi, .prepare = without_token}), identity_step(),
           step_of({kUserInfo,
                    "",
                    {kInstallationFact, kPersonFact},
                    prepare_user_lookup,
                    take_user,
                    "user_not_found"}),
           step_of({.method = kOAuthAccess,
                    .needs = {kInstallationFact},
                    .prepare = prepare_client_check,
                    .check = is_known,
                    .accepted_error = "invalid_code",
                    .by_hand = [](Trial&) {
                      return "Compare slack.client_id and its secret with Basic Information at "
                             "api.slack.com/apps.";
                    }})}};
}

Section scope_steps(const std::set<std::string_view>& scopes) {
  Section section{"Scopes"};
  for (const std::string_view scope : scopes) {
    const auto judge = [scope](Trial& trial) {
      const auto missing = missing_scopes(trial.fact("scopes"), {scope});
      if (!missing) return skipped("Slack did not list the token's scopes.");
      return missing->empty() ? passed() : result_without_scope(scope);
    };
    section.steps.push_back(step_of(crdt::concat("scope ", scope), {kInstallationFact}, judge));
  }
  return section;
}

Section list_steps() {
  const auto one_user = [](Trial& trial) -> Prepared {
    return StepCall{team_arguments(trial.fact(kTeamFact), {{"limit", 1}})};
  };
  const auto all_emoji = [](Trial&) -> Prepared { return StepCall{kEmojiArguments}; };
  return {"Lists and the home tab",
          {step_of({kListUsers, "", {kInstallationFact}, one_user}),
           step_of({kListEmoji, "", {kInstallationFact}, all_emoji}),
           step_of({kListUserGroups, "", {kInstallationFact}, prepare_group_list, take_group_id}),
           step_of({kSetGroupMembers, "", {kInstallationFact}, prepare_group_update}),
           step_of({kPublishView, "", {kInstallationFact, kSlackUserFact}, prepare_home_tab})}};
}

Section persona_steps() {
  const std::vector<std::string> needs{kInstallationFact, kSlackUserFact};
  const auto own_profile = [](Trial& trial) {
    return call_as_person(trial, json_text({{"user", trial.run.plan.user}}));
  };
  return {"Persona",
          {step_of({kGetProfile, "", needs, own_profile, take_profile}),
           step_of({kSetProfile, "", needs, prepare_same_name}),
           step_of({kSetPhoto, "", needs, prepare_test_photo}),
           step_of({.method = kDeletePhoto,
                    .prepare = prepare_photo_removal,
                    .cleans_up = true,
                    .by_hand = [](Trial&) { return "Remove the green photo in Slack."; }})}};
}

}  // namespace slack::selftest
