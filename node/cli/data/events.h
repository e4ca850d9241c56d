// `muster events`: prints the stored incident events, and optionally new ones as they happen.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_events(CLI::App& app, Action& action);

}  // namespace node::cli
