// `muster join`: uses an invitation token to create a peer that joins an existing cluster.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_join(CLI::App& app, Action& action);

}  // namespace node::cli
