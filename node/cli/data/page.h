// `muster page`: pages a person, a team or a service, with a reason.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_page(CLI::App& app, Action& action);

}  // namespace node::cli
