// `muster restore`: creates a store from a backup.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_restore(CLI::App& app, Action& action);

}  // namespace node::cli
