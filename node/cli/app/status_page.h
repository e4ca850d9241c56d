// `muster status-page export`: writes the status page as static files.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_status_page(CLI::App& app, Action& action);

}  // namespace node::cli
