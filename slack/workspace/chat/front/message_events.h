// Handles the Events API: mentions, reactions, pins, edits, and changes to channels.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "slack/workspace/chat/front/session.h"

namespace slack::chat {

// An event that may concern an incident.
struct ChannelEvent {
  std::string type;  // A message's subtype, if it has one.
  nlohmann::json body;
  SlashCommand sender;
  std::string bot_user_id;
  std::string app_id;
  bool direct = false;  // A user has written to the app in its Messages tab.
};

// Returns nothing for events that never matter, such as ordinary messages.
[[nodiscard]] std::optional<ChannelEvent> read_channel_event(const EventCallback& callback);

// The message that a pin, a reaction or an edit concerns, or "".
[[nodiscard]] std::string message_ts_in(const ChannelEvent& event);

[[nodiscard]] Outcome handle_event(Session& session, const ChannelEvent& event);

// Puts a message on the timeline. Without `has_text`, the notice feature fetches it.
[[nodiscard]] Outcome pin_message(Session& session, const UserMessage& message, bool has_text);

}  // namespace slack::chat
