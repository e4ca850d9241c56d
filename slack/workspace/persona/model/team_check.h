// Catches a mistyped workspace id before pairs are stored under it.
#pragma once

#include <functional>
#include <string>

#include "slack/workspace/feature/workspaces.h"

namespace slack::persona {

// Accepts a team that may belong to a listed organization, and any while Slack is unreachable.
void check_team(FeatureContext& context, Workspaces& workspaces, const std::string& team,
                const std::function<void(const crdt::Result<void>&)>& done);

}  // namespace slack::persona
