// `muster admins`: grants, lists and revokes cluster-wide access tokens (node/admin/grants.h).
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_admins(CLI::App& app, Action& action);

}  // namespace node::cli
