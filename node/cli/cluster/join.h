// `muster join`: makes this machine a member of a cluster, with a token.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_join(CLI::App& app, Action& action);

}  // namespace node::cli
