// Keeps one current summary of each public incident in the announcements channel.
#pragma once

#include "slack/workspace/chat/notify/turn.h"

namespace slack::chat {

// Whether the incident gets a summary once it has a channel, unless that turns out to be private.
[[nodiscard]] bool is_announced(const Turn& turn);
// Returns null if it has not been posted.
[[nodiscard]] const PostedSummary* current_summary(const Turn& turn);

// Removes the summary if the incident is withdrawn or its channel becomes private.
void plan_summary(Turn& turn);

}  // namespace slack::chat
