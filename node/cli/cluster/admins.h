// `muster admins`: who may what at every peer of a cluster (node/admin/grants.h).
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_admins(CLI::App& app, Action& action);

}  // namespace node::cli
