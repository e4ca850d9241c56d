// `muster config watch`: prints shared keys, then their changes.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_config_watch(CLI::App& config, Action& action);

}  // namespace node::cli
