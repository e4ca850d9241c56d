#include "slack/workspace/chat/notify/turn.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/workspace/users/lookup.h"

namespace slack::chat {

void propose_channel_lookup(Turn& turn) {
  if (std::ranges::contains(turn.steps, "channel lookup", &Step::name)) return;
  const auto on_result = [handle = turn.handle, address = turn.address(),
                          declared = turn.incident.declared](const ApiOutcome& outcome) {
    handle.shared.visibility.learn(address, handle.context.now().steady, outcome);
    // A channel that has only tasks never becomes public in the console.
    if (declared || true_at(child(outcome.json(), "channel"), "is_private")) {
      record_channel_lookup(handle.context, handle.id, outcome, LookupCause::kChange);
    }
  };
  turn.propose("channel lookup", kChannelInfo,
               {json_text({{"channel", turn.address().channel}}), on_result});
}

std::optional<bool> is_public(Turn& turn) {
  if (turn.incident.direct || turn.record.is_private || !turn.incident.channel) return false;
  const auto known = turn.handle.shared.visibility.find(turn.address(), turn.steady());
  if (!known) propose_channel_lookup(turn);
  return known;
}

std::optional<bool> is_public_to(Turn& turn, const std::string& user) {
  const std::optional<bool> shown = is_public(turn);
  if (shown != true || members_of(turn.document, turn.notices).contains(user)) return shown;
  const users::Query query{turn.address().installation, user};
  const auto known = turn.handle.shared.outsiders.find({query.installation, user}, turn.steady());
  if (known) return !*known;
  const auto on_result = [handle = turn.handle, query](const ApiOutcome& outcome) {
    if (!is_final_answer(outcome)) return;
    const auto member = users::finish_lookup(handle.context, query, outcome).membership;
    // The installation is either a workspace or an organization.
    const bool outsider = !member || member->is_outsider({query.installation, query.installation});
    handle.shared.outsiders.store({query.installation, query.user}, handle.context.now().steady,
                                  outsider);
  };
  turn.propose("guest check " + user, kUserInfo, {users::lookup_arguments(query), on_result});
  return std::nullopt;
}

}  // namespace slack::chat
