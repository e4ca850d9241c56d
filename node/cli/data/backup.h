// `muster backup`: writes a backup of a running or stopped peer's store.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_backup(CLI::App& app, Action& action);

}  // namespace node::cli
