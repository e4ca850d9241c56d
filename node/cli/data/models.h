// `muster models` and `muster replay`: read and rebuild the read models.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_models(CLI::App& app, Action& action);
void add_replay(CLI::App& app, Action& action);

}  // namespace node::cli
