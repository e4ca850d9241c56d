// `muster config`: reads and sets the keys that all peers share.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_config(CLI::App& app, Action& action);

}  // namespace node::cli
