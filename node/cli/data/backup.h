// muster backup: one file from a peer, running or not.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_backup(CLI::App& app, Action& action);

}  // namespace node::cli
