// `muster status`: what a node says of itself, as a table or as JSON.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_status(CLI::App& app, Action& action);

}  // namespace node::cli
