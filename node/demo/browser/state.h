// What the demo's page shows, as JSON. types.d.ts describes the format.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "node/demo/browser/world.h"

namespace node::cli {

// Whether the user can open the channel in the fake Slack. Both are ids.
[[nodiscard]] bool can_open_channel(DemoSlack::Workspace& workspace, const std::string& user,
                                    const std::string& channel);

// The fake Slack as one user sees it. A channel that the user cannot open selects #incident.
[[nodiscard]] nlohmann::json demo_slack_state(DemoSlack& slack, const std::string& user,
                                              std::string channel);

[[nodiscard]] nlohmann::json demo_cluster_state(const DemoWorld& world);

// Only the tour needs this, so it is not part of every poll.
[[nodiscard]] nlohmann::json demo_paging_state(LocalCluster& cluster);

}  // namespace node::cli
