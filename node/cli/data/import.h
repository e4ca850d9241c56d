// `muster import`: merges an export file into a running or stopped peer.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_import(CLI::App& app, Action& action);

}  // namespace node::cli
