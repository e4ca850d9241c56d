#include "slack/workspace/chat/notify/channel_maker.h"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/chat/notify/onboarding.h"
#include "slack/workspace/feature/workspaces.h"
#include "slack/workspace/outbound/arguments.h"
#include "slack/workspace/users/lookup.h"

namespace slack::chat {
namespace {

constexpr std::size_t kInvitedMax = 30;  // Further participants can join by themselves.
constexpr std::chrono::minutes kRefusedChannelRetry{5};  // A refusal usually needs a person.
constexpr std::chrono::seconds kHeldChannelReview{1};

// The workspace in which the channel is created.
struct Destination {
  std::string installation;
  std::string team;
  std::string enterprise;

  static auto fields(auto& self) { return std::tie(self.installation, self.team, self.enterprise); }

  [[nodiscard]] Tenant tenant() const { return {team, enterprise, installation == enterprise}; }
};

void adopt_channel(const Handle& handle, const Destination& to, const nlohmann::json& channel) {
  const std::string id = string_at(channel, "id");
  if (is_slack_id(id) && move_incident(handle.context, handle.id, to.tenant(), id)) {
    record_channel_info(handle.context, handle.id, channel);
    handle.update_record([](crdt::Edit& edit) { edit.write(kTopicWantedPath, ""); });
  }
}

void give_up_channel(const Handle& handle, const ApiOutcome& outcome) {
  if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
  const std::string error = outcome.error.empty() ? "name_taken" : outcome.error.substr(0, 100);
  handle.memory.refused_until = handle.context.now().steady + kRefusedChannelRetry;
  handle.memory.name_taken = false;
  handle.update_record([&](crdt::Edit& edit) {
    if (read_field(edit.document(), kRefusedPath).value() == error) return;
    edit.write(kRefusedPath, error);
    handle.context.warn("cannot create a channel for the incident " + handle.id.name() + ": " +
                        error);
  });
}

void propose_in(Turn& turn, const Destination& to, std::string name, std::string_view method,
                nlohmann::json arguments, OnCallResult on_result) {
  const std::string team = to.installation == to.enterprise ? to.team : "";
  turn.propose(std::move(name), method,
               {team_arguments(team, std::move(arguments)), std::move(on_result)});
  turn.steps.back().target.installation = to.installation;
}

// Asks Slack whose token would create the channel: that of the only listed installation, or else of
// the named one, or else the configured one. It must belong to the workspace that `request` names.
void propose_workspace_search(Turn& turn, const ChannelRequest& request) {
  const AppSettings& settings = turn.handle.context.settings();
  const bool listed = serves_one_workspace(settings) && !settings.workspaces.empty();
  const Destination asked{
      listed ? *settings.workspaces.begin() : turn.handle.id.installation, {}, {}};
  const auto on_result = [handle = turn.handle, team = request.team](const ApiOutcome& outcome) {
    const Tenant tenant = tenant_of_token(outcome.json());
    const bool known = is_slack_id(tenant.installation());
    const bool fits =
        tenant.organization_wide ? !team.empty() : team.empty() || team == tenant.team;
    if (outcome.error == "not_authed" || (known && !fits)) {
      return give_up_channel(handle, {ApiVerdict::kRefused,
                                      team.empty() ? "no_default_workspace" : "unknown_workspace"});
    }
    if (!known) return give_up_channel(handle, outcome);
    const Destination found{tenant.installation(), team.empty() ? tenant.team : team,
                            tenant.enterprise};
    handle.update_record([&](crdt::Edit& edit) { edit.write(kWorkspacePath, pack(found)); });
  };
  propose_in(turn, asked, "workspace", kTestAuth, nlohmann::json::object(), on_result);
}

// Guests and people from another organization cannot create channels themselves either.
void propose_creator_check(Turn& turn, const ChannelRequest& request) {
  const users::Query query{turn.address().installation, request.user};
  const auto on_result = [handle = turn.handle, request, query](const ApiOutcome& outcome) {
    if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
    const auto member = users::finish_lookup(handle.context, query, outcome).membership;
    handle.memory.creator_checked =
        !member || !member->is_outsider({request.team, request.enterprise});
    if (member) handle.memory.creator_workspace = member->workspace;
    if (handle.memory.creator_checked) return;
    give_up_channel(handle, {ApiVerdict::kRefused, "user_is_restricted"});
  };
  turn.propose("creator", kUserInfo, {users::lookup_arguments(query), on_result});
}

void propose_creation(Turn& turn, const ChannelRequest& request, const Destination& to) {
  const auto on_result = [handle = turn.handle, to](const ApiOutcome& outcome) {
    if (outcome.verdict == ApiVerdict::kDone) {
      return adopt_channel(handle, to, child(outcome.json(), "channel"));
    }
    handle.memory.name_taken = outcome.error == "name_taken";
    const bool retries = outcome.error.starts_with("invalid_name") &&
                         !std::exchange(handle.memory.needs_ascii_name, true);
    if (!handle.memory.name_taken && !retries) give_up_channel(handle, outcome);
  };
  propose_in(turn, to, "create", kCreateChannel,
             creation_arguments(request.name, request.is_private), on_result);
}

// The app is a member of a channel that it has created.
void propose_name_search(Turn& turn, const ChannelRequest& request, const Destination& to) {
  const auto on_result = [handle = turn.handle, request, to](const ApiOutcome& outcome) {
    const nlohmann::json page = outcome.json();
    for (const auto& channel : child(page, "channels")) {
      if (string_at(channel, "name") == request.name) return adopt_channel(handle, to, channel);
    }
    std::string& cursor = handle.memory.cursors["find"];
    cursor = string_at(child(page, "response_metadata"), "next_cursor");
    if (cursor.empty()) give_up_channel(handle, outcome);
  };
  propose_in(turn, to, "find", kUserChannels,
             channel_list_arguments(turn.handle.memory.cursors["find"]), on_result);
}

// People may have joined the incident in the console while it had no channel.
std::vector<std::string> people_to_invite(const Turn& turn, const ChannelRequest& request) {
  std::vector<std::string> users;
  const auto add = [&](const std::string& user) {
    const bool fresh = !std::ranges::contains(users, user) && users.size() < kInvitedMax;
    if (fresh && PersonId(user).is_slack_user()) users.push_back(user);
  };
  add(request.user);
  add(std::string(turn.incident.lead.value()));
  const auto others = request.is_private ? audience_of(turn.document, turn.incident, turn.notices)
                                         : participants_of(turn.document, turn.incident);
  for (const std::string& user : others) add(user);
  return users;
}

// The declarer's access must not lapse before Slack has listed the members.
void end_channel_request(const Handle& handle, const ChannelRequest& request) {
  if (request.is_private) {
    handle.update_record([&](crdt::Edit& edit) {
      if (!request.user.empty()) edit.write(member_path(request.user), "");
      edit.write(kRecheckPath, "");
    });
  }
  handle.context.update(handle.id.incident_key(), handle.context.slack_time(),
                        [](crdt::Edit& edit) { edit.remove(kWantedPath); });
}

// If all are members already, it names one of them, because the answer ends the request.
void propose_invitation(Turn& turn, const ChannelRequest& request) {
  std::vector<std::string> people = people_to_invite(turn, request);
  if (people.empty()) return;
  const std::string first = people.front();
  // A private channel's members include the app, which cannot be invited.
  std::erase_if(people, [&](const std::string& user) {
    return turn.notices.winner(member_path(user)) != nullptr;
  });
  if (people.empty()) people.push_back(first);
  Invitees invitees;
  for (const auto& [user, appointment] : appointees_to_invite(turn)) {
    if (std::ranges::contains(people, user)) invitees[user] = time_of(appointment->timestamp);
  }
  const auto on_result = [handle = turn.handle, request, invitees](const ApiOutcome& outcome) {
    if (outcome.verdict != ApiVerdict::kDone) return;
    if (!invitees.empty()) record_invitations(handle, invitees, outcome);
    end_channel_request(handle, request);
  };
  turn.propose("invite", kInviteToChannel,
               {invitation_arguments(turn.address().channel, people), on_result});
}

void propose_next_step(Turn& turn, ChannelRequest request) {
  // Slack does not say which letters it accepts.
  if (turn.handle.memory.needs_ascii_name) request.name = to_ascii(request.name);
  if (request.user.empty() && turn.record.workspace.empty()) {
    return propose_workspace_search(turn, request);
  }
  if (!request.user.empty() && !turn.handle.memory.creator_checked) {
    return propose_creator_check(turn, request);
  }
  if (turn.handle.shared.waiting_channels.holds_back(turn.handle.id, turn.steady())) {
    turn.reached(turn.steady() + kHeldChannelReview);
    return;
  }
  // In an organization-wide installation, a mention or a button does not name the workspace.
  const std::string& team =
      request.team.empty() ? turn.handle.memory.creator_workspace : request.team;
  const Destination to = request.user.empty()
                             ? unpack<Destination>(turn.record.workspace)
                             : Destination{turn.handle.id.installation, team, request.enterprise};
  turn.handle.memory.name_taken ? propose_name_search(turn, request, to)
                                : propose_creation(turn, request, to);
}

// An open incident waits for its channel however long that takes.
bool still_wants_channel(const Turn& turn, const Field& wanted) {
  if (wanted.shown == nullptr || turn.incident.channel) return false;
  // A user is told about a refusal, and asked to create the channel.
  if (!turn.record.refused.empty() && PersonId(turn.incident.declared_by).is_slack_user())
    return false;
  if (turn.incident.open() && !turn.incident.merged_into) return true;
  return turn.record.refused.empty() && wanted.time() >= turn.now - kNoticeLifetime;
}

}  // namespace

void plan_channel(Turn& turn) {
  ChannelBacklog& waiting = turn.handle.shared.waiting_channels;
  const Field wanted = read_field(turn.document, kWantedPath);
  const auto request = unpack<ChannelRequest>(wanted.value());
  if (!still_wants_channel(turn, wanted)) {
    if (waiting.remove(turn.handle.id) && !turn.incident.channel && turn.record.refused.empty()) {
      turn.handle.context.warn("the incident " + turn.handle.id.name() +
                               " was closed before Slack created its channel, and gets none");
    }
    const bool recent = std::max(read_field(turn.document, kAddressPath).time(), wanted.time()) >=
                        turn.now - kNoticeLifetime;
    if (wanted.shown != nullptr && turn.incident.channel && recent)
      propose_invitation(turn, request);
    return;
  }
  const std::size_t position = turn.incident.open()
                                   ? turn.settings.severity_position(turn.incident.severity.value())
                                   : SIZE_MAX;
  waiting.add(turn.handle.id, position, wanted.time(), turn.record.refused, turn.steady());
  turn.postponed = true;
  if (turn.reached(turn.handle.memory.refused_until)) propose_next_step(turn, request);
}

}  // namespace slack::chat
