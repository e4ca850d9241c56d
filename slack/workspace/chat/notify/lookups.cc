#include "slack/workspace/chat/notify/lookups.h"

#include <algorithm>

#include "crdt/types/idempotency.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/workspace/users/lookup.h"

namespace slack::chat {
namespace {

// A request's time can be ahead of this peer's clock, which must not cause endless lookups.
crdt::WallTime last_change(const Turn& turn) {
  return std::min(time_of(crdt::last_handled(turn.document)), turn.now);
}

void propose_member_lookup(Turn& turn) {
  const auto prepare = [handle = turn.handle, channel = turn.address().channel] {
    std::optional<MemberListing>& listing = handle.memory.member_listing;
    if (!listing) listing.emplace(handle.context, handle.id, channel);
    const auto on_result = [handle, &listing](const ApiOutcome& outcome) {
      if (listing && !listing->take(handle.context, outcome)) listing.reset();
    };
    return std::optional(Call{listing->arguments(), on_result});
  };
  turn.steps.push_back({"member lookup", {turn.address().installation, kChannelMembers}, prepare});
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

void plan_access_lookups(Turn& turn) {
  if (!has_facts(turn.incident)) return;
  if (turn.notices.winner(kRecheckPath) != nullptr) propose_member_lookup(turn);
  const crdt::WallTime asked = turn.record.looked_up;
  if (turn.incident.declared &&
      (asked == crdt::WallTime{} || asked + kChannelFactsLast < last_change(turn))) {
    propose_channel_lookup(turn);
  }
}

void plan_name_lookups(Turn& turn) {
  const Incident& incident = turn.incident;
  if (!incident.declared || !has_facts(incident)) return;
  const crdt::WallTime changed = last_change(turn);
  for (const std::string& user : participants_of(turn.document, incident)) {
    if (!PersonId(user).is_slack_user()) continue;
    const auto person = users::find_person(turn.handle.context, user, turn.address().installation);
    if (!person || person->stale_at(changed)) {
      return propose_person_lookup(turn, user);
    }
  }
}

}  // namespace slack::chat
