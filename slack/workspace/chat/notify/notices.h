// Hands an incident's notices to the courier. The functions append notices that are valid during
// the turn. slack/domain/incident/notices decides who is told what, and when.
#pragma once

#include <vector>

#include "slack/workspace/chat/notify/turn.h"

namespace slack::chat {

// The notices for Memory::activities. Forgets the activities that need none any more.
void collect_activities(Turn& turn, std::vector<ChatNotice>& notices);

// The conflicts and the merge report.
void collect_merges(Turn& turn, std::vector<ChatNotice>& notices);

// For the user whose incident has no board or no channel, because Slack refused.
void collect_obstacles(Turn& turn, std::vector<ChatNotice>& notices);

// The reminders that are due. Asks for another turn when the next one will be.
void collect_reminders(Turn& turn, std::vector<ChatNotice>& notices);

}  // namespace slack::chat
