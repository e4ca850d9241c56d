// `muster alerts list`, `show`, `ack`, `snooze` and `close`.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_alert_answers(CLI::App& alerts, Action& action);

}  // namespace node::cli
