// The demo's schedule, escalation policy, playbook and status page.
#pragma once

#include "crdt/base/result.h"
#include "node/demo/interpreter/peer_admin.h"

namespace node::cli {

// A file for `muster apply`. It puts Ann on call for the service "checkout", and declares a status
// page. Each user's ntfy topic is their name.
[[nodiscard]] nlohmann::json sample_settings(const std::string& status_url, crdt::WallTime now);

// Applies it. Does nothing if the cluster has a schedule, as after an earlier run in the folder.
[[nodiscard]] crdt::Result<void> set_up_samples(const PeerAdmin& admin,
                                                const std::string& status_url, crdt::WallTime now);

}  // namespace node::cli
