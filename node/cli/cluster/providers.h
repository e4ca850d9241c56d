// `muster providers`: sets, tests, lists and removes the cluster's paging providers.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_providers(CLI::App& app, Action& action);

}  // namespace node::cli
