// `muster audit`: prints the audit log.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_audit(CLI::App& app, Action& action);

}  // namespace node::cli
