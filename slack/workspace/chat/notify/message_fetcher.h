// Fetches messages that users have reacted to, because the event does not include their text.
#pragma once

#include <string>

#include "slack/domain/incident/change/draft.h"
#include "slack/workspace/chat/notify/turn.h"
#include "slack/workspace/inbound/request.h"

namespace slack::chat {

// The app confirms a user's reaction with one of these.
inline constexpr const char* kTaskAddedEmoji = "clipboard";
inline constexpr const char* kOnTimelineEmoji = "memo";

// Tries once.
void set_reaction(FeatureContext& context, const ChannelId& channel, const std::string& ts,
                  const char* emoji, bool present);

void plan_fetches(Turn& turn);

// Adds a task with the message's text and a link to it. A message becomes a task only once.
void add_message_task(Draft& draft, const std::string& channel, const UserMessage& message);

// The id of the task that a message has become, by a shortcut, a reaction or a mention.
[[nodiscard]] std::string message_task_id(std::string_view channel, std::string_view ts);

}  // namespace slack::chat
