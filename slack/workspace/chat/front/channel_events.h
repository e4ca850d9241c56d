// Handles the events about a channel itself: its members, its privacy, its id and its archiving.
#pragma once

#include "slack/workspace/chat/front/message_events.h"

namespace slack::chat {

// The change applies to all incidents of the channel.
[[nodiscard]] Outcome handle_channel_change(Session& session, const ChannelEvent& event);

}  // namespace slack::chat
