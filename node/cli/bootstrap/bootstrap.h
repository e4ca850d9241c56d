// `muster bootstrap`: sets up peers in containers from one shared file.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_bootstrap(CLI::App& app, Action& action);

}  // namespace node::cli
