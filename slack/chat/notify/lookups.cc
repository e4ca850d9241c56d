#include "slack/chat/notify/lookups.h"

#include <nlohmann/json.hpp>

#include "crdt/types/handled_set.h"
#include "slack/inbound/slash_command.h"
#include "slack/incident/model/audience.h"
#include "slack/json/json_reader.h"
#include "slack/users/lookup.h"

namespace slack::chat {
namespace {

// Slack is asked again when the incident changes this long after the last answer. An event normally
// reports that a channel has become private, but events can be lost.
constexpr std::chrono::minutes kChannelFactsLast{10};

bool is_final_answer(const ApiOutcome& outcome) {
  return !outcome.transient() && outcome.verdict != ApiVerdict::kNoAccess;
}

void propose_channel_lookup(Turn& turn) {
  const auto on_result = [handle = turn.handle, address = turn.address()](const auto& outcome) {
    if (!is_final_answer(outcome)) return;
    handle.shared.visibility.learn(address, handle.context.now().steady, outcome);
    record_channel_info(handle, child(outcome.json(), "channel"));
  };
  turn.propose("channel lookup", kChannelInfo,
               {json_text({{"channel", turn.address().channel}}), on_result});
}

void propose_person_lookup(Turn& turn, const std::string& user) {
  const users::Query query{turn.address().installation, user};
  const auto on_result = [&context = turn.handle.context, query](const ApiOutcome& outcome) {
    if (!is_final_answer(outcome) || users::finish_lookup(context, query, outcome).membership)
      return;
    users::store_person(context, query.user, {"", query.installation});  // Postpones the next try.
  };
  turn.propose("name lookup", kUserInfo, {users::lookup_arguments(query), on_result});
}

}  // namespace

void plan_lookups(Turn& turn) {
  const Incident& incident = turn.incident;
  if (!incident.declared || !incident.channel || incident.merged_into || incident.direct) return;
  // A request's time can be ahead of this peer's clock, which must not cause endless lookups.
  const crdt::WallTime changed = std::min(time_of(crdt::last_handled(turn.document)), turn.now);
  if (turn.record.looked_up == crdt::WallTime{} ||
      turn.record.looked_up + kChannelFactsLast < changed) {
    propose_channel_lookup(turn);
  }
  for (const std::string& user : participants_of(turn.document, incident)) {
    if (!is_user_id(user) || !is_slack_id(user)) continue;
    const auto person = users::find_person(turn.handle.context, user, turn.address().installation);
    if (!person || person->stale_at(changed)) {
      return propose_person_lookup(turn, user);
    }
  }
}

}  // namespace slack::chat
