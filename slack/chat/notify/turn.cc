#include "slack/chat/notify/turn.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/json/json_reader.h"

namespace slack::chat {

void record_channel_info(const Handle& handle, const nlohmann::json& channel) {
  constexpr std::size_t kChannelNameBytesMax = 320;  // Slack allows 80 characters.
  const bool is_private = true_at(channel, "is_private") || true_at(channel, "is_mpim");
  const bool is_public = child(channel, "is_private") == false && !is_private;
  handle.update_record([&](crdt::Edit& edit) {
    edit.write(kLookedUpPath, "");
    if (is_private) edit.write(kPrivatePath, "");
    const bool was_public = edit.document().winner(kPublicPath) != nullptr;
    if (is_public != was_public) is_public ? edit.write(kPublicPath, "") : edit.remove(kPublicPath);
  });
  const std::string name = string_at(channel, "name").substr(0, kChannelNameBytesMax);
  if (name.empty()) return;
  handle.context.update(handle.id.incident_key(), handle.context.slack_time(),
                        [&](crdt::Edit& edit) {
                          // The incident may have been purged during the call.
                          if (!read_incident(edit.document(), handle.id).declared) return;
                          if (read_field(edit.document(), kChannelNamePath).value() != name)
                            edit.write(kChannelNamePath, name);
                        });
}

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

}  // namespace slack::chat
