// The subcommands that prepare a container.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_bootstrap(CLI::App& app, Action& action);

}  // namespace node::cli
