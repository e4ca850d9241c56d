// The subcommands that inspect a peer.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_doctor(CLI::App& app, Action& action);
void add_slack(CLI::App& app, Action& action);
void add_status(CLI::App& app, Action& action);

}  // namespace node::cli
