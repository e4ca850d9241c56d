// `muster peers`: lists, drains, activates and removes peers, and changes their suffixes.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_peers(CLI::App& app, Action& action);

}  // namespace node::cli
