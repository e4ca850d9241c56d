// `muster-sim rehearse`, which `muster rehearse` and the console run. It reads the copy of a
// cluster from standard input.
#pragma once

#include "crdt/base/result.h"

namespace simulation {

// The arguments begin with "rehearse". Returns false if someone would not be woken.
[[nodiscard]] crdt::Result<bool> run_rehearsal(int argc, char** argv);

}  // namespace simulation
