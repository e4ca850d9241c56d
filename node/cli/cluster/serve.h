// `muster serve`: runs a peer until a signal stops it.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_serve(CLI::App& app, Action& action);

}  // namespace node::cli
