// Opening a peer's files makes root drop its privileges permanently (node/os/privileges.h). A
// command that needs the operator's files afterwards talks to the peer from a child process.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

// Returns the exit code of `action`. REQUIRES a single-threaded process.
[[nodiscard]] int run_forked(const Action& action);

}  // namespace node::cli
