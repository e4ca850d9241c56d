// muster export: what a store holds, as lines of JSON that people can read.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_export(CLI::App& app, Action& action);

}  // namespace node::cli
