// Keeps one current summary of each public incident in the announcements channel.
#pragma once

#include "slack/chat/notify/turn.h"

namespace slack::chat {

// Removes the summary if the incident is withdrawn or its channel becomes private.
void plan_summary(Turn& turn);

}  // namespace slack::chat
