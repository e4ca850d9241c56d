// Leads people to a channel that Muster has created, and those who are paged to any public one.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "slack/workspace/chat/notify/turn.h"

namespace slack::chat {

// Returns the users whom plan_onboarding() invites, with their latest appointment.
[[nodiscard]] std::map<std::string, const crdt::Leaf*> appointees_to_invite(const Turn& turn);

using Invitees = std::map<std::string, crdt::WallTime>;  // With the time of each appointment.

// Stores what one call has done for each invitee, so that plan_onboarding() does not repeat it.
void record_invitations(const Handle& handle, const Invitees& invitees, const ApiOutcome& outcome);

// Sets the topic and invites whoever is paged, is named by a playbook, or has the lead, a role or a
// task. Appends the links to and from the place of the declaration, and the notices about
// invitations that failed.
void plan_onboarding(Turn& turn, std::vector<ChatNotice>& notices);

}  // namespace slack::chat
