// Stores what the console needs from Slack and cannot ask for during an outage: whether an
// incident's channel is public, its name, and the names of its participants.
#pragma once

#include "slack/chat/notify/turn.h"

namespace slack::chat {

void plan_lookups(Turn& turn);

}  // namespace slack::chat
