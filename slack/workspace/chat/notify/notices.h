// Decides who is told what. The functions append notices that are valid during the turn.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "slack/domain/incident/model/events.h"
#include "slack/domain/status/public_incident.h"
#include "slack/workspace/chat/notify/turn.h"

namespace slack::chat {

// Returns who is told about an activity: users, "" for its channel, "#" for its summary's thread.
[[nodiscard]] std::set<std::string> audiences_of(const Activity& activity);

// The notices for Memory::activities. Forgets the activities that need none any more.
void collect_activities(Turn& turn, std::vector<ChatNotice>& notices);

// For each author whose value lost against a concurrent one.
void collect_conflicts(Turn& turn, std::vector<ChatNotice>& notices);

// The new items of the merge report, for the channel and for those whose work was ended.
void collect_merge_report(Turn& turn, std::vector<ChatNotice>& notices);

// For the user whose incident has no board or no channel, because Slack refused.
void collect_obstacles(Turn& turn, std::vector<ChatNotice>& notices);

// What the status page still shows as open of an incident.
[[nodiscard]] std::vector<status_page::PublicIncident> open_public_incidents(
    FeatureContext& context, const ChannelId& id, const crdt::Document& document);

// The reminders that are due. Asks for another turn when the next one will be.
void collect_reminders(Turn& turn, std::vector<ChatNotice>& notices);

}  // namespace slack::chat
