// The subcommands that set up a peer, test it, and let people sign in.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_selftest(CLI::App& app, Action& action);
void add_setup(CLI::App& app, Action& action);
void add_sign_ins(CLI::App& app, Action& action);

}  // namespace node::cli
