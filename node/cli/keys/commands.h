// The subcommands that replace the cluster's keys.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_keys(CLI::App& app, Action& action);

// The subcommands of `muster keys rotate`.
void add_rotate_cluster_secret(CLI::App& rotate, Action& action);
void add_rotate_operator(CLI::App& rotate, Action& action);

}  // namespace node::cli
