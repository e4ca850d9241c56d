#include "slack/incident/notify/channel_maker.h"

#include <nlohmann/json.hpp>

#include "slack/feature/packed.h"
#include "slack/inbound/slash_command.h"
#include "slack/incident/model/links.h"
#include "slack/outbound/user_info.h"
#include "slack/text/json_reader.h"

namespace slack::incident {
namespace {

void adopt_channel(const Handle& handle, const ChannelRequest& request,
                   const std::string& channel) {
  if (!is_slack_id(channel)) return;
  const Tenant tenant{request.team, request.enterprise,
                      handle.id.installation == request.enterprise};
  move_incident(handle.context, handle.id, tenant, channel);
}

void give_up_channel(const Handle& handle, const ApiOutcome& outcome) {
  if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
  const std::string error = outcome.error.empty() ? "name_taken" : outcome.error.substr(0, 100);
  handle.update_record([&](crdt::Edit& edit) { edit.write(kRefusedPath, error); });
}

// An organization-wide token needs to be told the workspace.
std::string with_workspace(nlohmann::json arguments, const Turn& turn,
                           const ChannelRequest& request) {
  if (turn.handle.id.installation == request.enterprise) arguments["team_id"] = request.team;
  return json_text(arguments);
}

// Guests and people from another organization cannot create channels themselves either.
void propose_creator_check(Turn& turn, const ChannelRequest& request) {
  const auto on_result = [handle = turn.handle, request](const ApiOutcome& outcome) {
    if (outcome.transient() || outcome.verdict == ApiVerdict::kNoAccess) return;
    handle.memory.creator_checked =
        !is_outsider(child(outcome.json(), "user"), {request.team, request.enterprise});
    if (handle.memory.creator_checked) return;
    give_up_channel(handle, {ApiVerdict::kRefused, "user_is_restricted"});
  };
  turn.propose("creator", kUserInfo, {json_text({{"user", request.user}}), on_result});
}

void propose_creation(Turn& turn, const ChannelRequest& request) {
  const auto on_result = [handle = turn.handle, request](const ApiOutcome& outcome) {
    if (outcome.verdict == ApiVerdict::kDone) {
      return adopt_channel(handle, request, string_at(child(outcome.json(), "channel"), "id"));
    }
    handle.memory.name_taken = outcome.error == "name_taken";
    if (!handle.memory.name_taken) give_up_channel(handle, outcome);
  };
  turn.propose(
      "create", kCreateChannel,
      {with_workspace({{"name", request.name}, {"is_private", request.is_private}}, turn, request),
       on_result});
}

// The app is a member of a channel that it has created.
void propose_name_search(Turn& turn, const ChannelRequest& request) {
  const auto on_result = [handle = turn.handle, request](const ApiOutcome& outcome) {
    const nlohmann::json page = outcome.json();
    for (const auto& channel : child(page, "channels")) {
      if (string_at(channel, "name") != request.name) continue;
      return adopt_channel(handle, request, string_at(channel, "id"));
    }
    std::string& cursor = handle.memory.cursors["find"];
    cursor = string_at(child(page, "response_metadata"), "next_cursor");
    if (cursor.empty()) give_up_channel(handle, outcome);
  };
  nlohmann::json arguments = {{"types", "public_channel,private_channel"}, {"limit", 999}};
  if (const std::string& cursor = turn.handle.memory.cursors["find"]; !cursor.empty()) {
    arguments["cursor"] = cursor;
  }
  turn.propose("find", kUserChannels, {with_workspace(arguments, turn, request), on_result});
}

void propose_invitation(Turn& turn, const ChannelRequest& request) {
  const auto on_result = [handle = turn.handle](const ApiOutcome& outcome) {
    if (outcome.verdict != ApiVerdict::kDone) return;
    handle.context.update(handle.id.incident_key(), handle.context.slack_time(),
                          [](crdt::Edit& edit) { edit.remove(kWantedPath); });
  };
  std::string users = request.user;
  const std::string lead(turn.incident.lead.value());
  if (!lead.empty() && lead != users && !lead.starts_with('S')) users += ',' + lead;
  // With "force", one user who cannot be invited does not keep the other out.
  turn.propose("invite", kInviteToChannel,
               {json_text({{"channel", turn.address().channel}, {"users", users}, {"force", true}}),
                on_result});
}

}  // namespace

void plan_channel(Turn& turn) {
  const Field wanted = read_field(turn.document, kWantedPath);
  if (wanted.shown == nullptr || wanted.time() < turn.now - kNoticeLifetime) return;
  const auto request = unpack<ChannelRequest>(wanted.value());
  if (turn.incident.channel) return propose_invitation(turn, request);
  if (!turn.record.refused.empty()) return;
  if (!turn.handle.memory.creator_checked) return propose_creator_check(turn, request);
  turn.handle.memory.name_taken ? propose_name_search(turn, request)
                                : propose_creation(turn, request);
}

}  // namespace slack::incident
