// `muster personas`: lists, exports and removes onboarded users. See docs/guides/personas.md.
#pragma once

#include "node/cli/common/command.h"

namespace node::cli {

void add_personas(CLI::App& app, Action& action);

}  // namespace node::cli
