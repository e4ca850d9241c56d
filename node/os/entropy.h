// Random seeds from the kernel. All random numbers of a production peer derive from them.
#pragma once

#include "crdt/base/rng.h"

namespace node {

// Returns 32 bytes from getrandom(2). Just after boot, it blocks until the kernel has enough
// entropy.
[[nodiscard]] crdt::Rng::Seed seed_from_system();

}  // namespace node
