#include "slack/workspace/outbound/reply.h"

#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/workspace/outbound/block_limits.h"

namespace slack {

Message plain_message(std::string_view text) {
  constexpr std::size_t kPlainCharsMax = 1000;  // Enough for a few sentences.
  Message message;
  append_escaped_cut(message.fallback, text, kPlainCharsMax);
  message.blocks.push_back({BlockKind::kSection, message.fallback});
  return message;
}

crdt::Result<std::string> reply_again(std::string_view answer) {
  const auto message = decode_message(answer);
  if (!message) return message.error();
  std::string reply = to_ephemeral_json(*message);
  // Peers write records: what Slack would refuse is no answer.
  if (const auto sound = check_message(reply); !sound) return sound.error();
  return reply;
}

}  // namespace slack
