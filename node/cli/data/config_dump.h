// `muster config dump`: writes the applied settings as a file for `muster apply`.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

// `config` is the parent command.
void add_config_dump(CLI::App& config, Action& action);

}  // namespace node::cli
