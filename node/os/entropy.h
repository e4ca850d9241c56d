// Entropy: seeds from the kernel, the root of every random number of a production node.
#pragma once

#include "crdt/base/rng.h"

namespace node {

// 32 bytes of getrandom(2). Waits, once after boot, until the kernel has gathered enough.
[[nodiscard]] crdt::Rng::Seed seed_from_system();

}  // namespace node
