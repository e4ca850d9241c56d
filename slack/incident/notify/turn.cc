#include "slack/incident/notify/turn.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/text/json_reader.h"

namespace slack::incident {

std::optional<bool> is_public(Turn& turn) {
  if (turn.incident.direct || turn.record.is_private || !turn.incident.channel) return false;
  const ChannelId address = turn.address();
  const auto known = turn.handle.shared.visibility.is_public(address, turn.steady());
  if (known || std::ranges::count(turn.steps, "visibility", &Step::name) > 0) return known;
  const auto learn = [handle = turn.handle, address](const ApiOutcome& outcome) {
    handle.shared.visibility.learn(address, handle.context.now().steady, outcome);
    if (!true_at(child(outcome.json(), "channel"), "is_private")) return;
    handle.update_record([](crdt::Edit& edit) { edit.write(kPrivatePath, ""); });
  };
  turn.propose("visibility", kChannelInfo, {json_text({{"channel", address.channel}}), learn});
  return std::nullopt;
}

}  // namespace slack::incident
