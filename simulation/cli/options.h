// The options and the help of muster-sim.
#pragma once

#include "simulation/cli/arguments.h"

namespace CLI {
class App;
}

namespace simulation {

// --help shows the options for scenarios, and --help-all also those for Muster's developers.
void add_simulator_options(CLI::App& app, Arguments& to);

}  // namespace simulation
