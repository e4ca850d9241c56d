// `muster export`: writes a store's contents as readable JSON lines.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_export(CLI::App& app, Action& action);

}  // namespace node::cli
