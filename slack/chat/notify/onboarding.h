// Leads people to a channel that Muster has created.
#pragma once

#include <vector>

#include "slack/chat/notify/turn.h"

namespace slack::chat {

// Sets the topic and invites whoever has the lead, a role or a task. Appends the links to and from
// the place of the declaration, and the notices about invitations that failed.
void plan_onboarding(Turn& turn, std::vector<Notice>& notices);

}  // namespace slack::chat
