// `muster bench`: measures what the product promises, on this machine, beside what the machine can.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_bench(CLI::App& app, Action& action);

}  // namespace node::cli
