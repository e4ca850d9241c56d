// The subcommand that prints a proxy's configuration.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_proxy(CLI::App& app, Action& action);

}  // namespace node::cli
