// The demo's schedule and escalation policy.
#pragma once

#include "crdt/base/result.h"
#include "node/cli/common/admin_client.h"

namespace node::cli {

// Puts Ann on call for the service "checkout". Each user's ntfy topic is their name. Does nothing
// if the cluster has a schedule, as after an earlier run in the same folder.
[[nodiscard]] crdt::Result<void> set_up_on_call(AdminClient& admin);

}  // namespace node::cli
