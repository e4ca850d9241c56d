// Makes a command count although its peer lacks changes that other peers have.
//
// A peer cannot tell that it lacks any until it has detected the partition. It therefore stores
// restatements and work marks whenever the cluster has other members.
#pragma once

#include "slack/domain/incident/change/draft.h"
#include "slack/runtime/feature/context.h"

namespace slack::incident {

// Call last for each draft. If the draft has changed something, the caller then stores its edit.
// Otherwise this does, without a timeline record, and consumes the edit.
void record_for_other_peers(Draft& draft);

// Applies the result of find_missed_writes() as changes of the people who gave the commands.
// Peers that do this concurrently make the same requests.
void apply_missed_writes(FeatureContext& context, const ChannelId& id, const Settings& settings);

}  // namespace slack::incident
