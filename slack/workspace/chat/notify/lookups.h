// Stores what the console needs from Slack and cannot ask for during an outage: whether an
// incident's channel is public, its name, its members, and the names of its participants.
#pragma once

#include "slack/workspace/chat/notify/turn.h"

namespace slack::chat {

// People cannot see the incident without these, so they go before all messages.
void plan_access_lookups(Turn& turn);

void plan_name_lookups(Turn& turn);

}  // namespace slack::chat
