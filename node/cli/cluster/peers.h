// `muster peers`: who belongs to the cluster, and who is to leave it.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_peers(CLI::App& app, Action& action);

}  // namespace node::cli
