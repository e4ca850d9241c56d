// Creates the channel of an incident that was declared without one, and invites its people.
#pragma once

#include "slack/workspace/chat/notify/turn.h"

namespace slack::chat {

// Slack allows each name once, so a repeated call finds the channel instead of creating another.
void plan_channel(Turn& turn);

}  // namespace slack::chat
