// Posts messages exactly once, although Slack has no idempotency key.
//
// An intent is stored before each post, and the message carries the intent's id as metadata. If no
// result is recorded, the owner searches the channel's history for that id before it posts again.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "slack/workspace/chat/notify/turn.h"
#include "slack/workspace/outbound/blocks.h"

namespace slack::chat {

[[nodiscard]] NoticeId notice_id(std::initializer_list<std::string_view> parts);

// Proposes one message for each audience of the notices that have not been delivered. A backlog
// therefore becomes one digest. `notices` must outlive the turn.
void plan_notices(Turn& turn, const std::vector<ChatNotice>& notices);

// Proposes the searches for posts whose result is unknown.
void plan_searches(Turn& turn);

// Proposes to join the channel and returns true, if it is Memory::channel_to_join.
bool propose_join(Turn& turn, const std::string& channel);

// Stores the intent and returns the call that posts `text`. `kind`, a static string, starts the
// message's id.
[[nodiscard]] std::optional<Call> prepare_post(const Handle& handle, std::string_view kind,
                                               const Delivery& delivery, const MessageText& text,
                                               bool is_broadcast = false);

[[nodiscard]] inline MessageText text_of(const Message& message) {
  return {message.fallback, to_json(message.blocks)};
}

}  // namespace slack::chat
