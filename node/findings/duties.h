// The work that a peer does only if it has the settings for it.
//
// A duty completes the sentence "This peer ...". Peers compare these texts, so do not reword them.
#pragma once

#include <set>
#include <string>

#include "node/core/event.h"
#include "node/core/replica_config.h"

namespace node {

inline constexpr const char* kBackupDuty = "makes scheduled backups";

// The duties that follow from a peer's features, which are known before it has sent a report.
[[nodiscard]] std::set<std::string> announced_duties(const gossip::FeatureVersions& features);

[[nodiscard]] std::set<std::string> own_duties(const ReplicaConfig& config,
                                               const SystemFacts& system);

}  // namespace node
