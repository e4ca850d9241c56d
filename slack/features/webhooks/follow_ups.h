// Derives the life of an incident's follow-ups from its history.
//
// A task becomes a follow-up when it is open while the incident is resolved, and then stays one.
// The result depends only on the history, so it includes the tasks that another side of a partition
// added or finished. Of concurrent changes to a field the latest counts, as in the document.
#pragma once

#include <vector>

#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/features/webhooks/message.h"

namespace slack::webhooks {

// Whether the event can change the result of follow_up_messages().
[[nodiscard]] bool concerns_follow_ups(const Event& event);

// Returns the messages in causal order. Each task has at most one followup.created: the first one
// at or after `since`. `history` should have Handlings::kAll, because each side of a partition may
// have announced the follow-ups of its own handling.
[[nodiscard]] std::vector<Message> follow_up_messages(const ChannelId& incident,
                                                      const History& history,
                                                      const StatusSet& statuses,
                                                      crdt::WallTime since);

}  // namespace slack::webhooks
