// `muster migrate`: converts the account of another pager to a file for `muster apply`.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_migrate(CLI::App& app, Action& action);

}  // namespace node::cli
