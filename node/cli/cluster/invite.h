// `muster invite`: a token with which one new node may join.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_invite(CLI::App& app, Action& action);

}  // namespace node::cli
