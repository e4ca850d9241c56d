// `muster apply`: stores the read models, playbooks and settings of a file in the cluster.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_apply(CLI::App& app, Action& action);

}  // namespace node::cli
