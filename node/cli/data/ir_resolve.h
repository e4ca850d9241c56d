// `muster ir resolve`: resolves the open incidents on which nothing has happened for a long time.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

// `ir` is the command `muster ir`.
void add_ir_resolve(CLI::App& ir, Action& action);

}  // namespace node::cli
