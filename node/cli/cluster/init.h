// `muster init`: makes a node's identity and a configuration to start from.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_init(CLI::App& app, Action& action);

}  // namespace node::cli
