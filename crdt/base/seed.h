// Draws the seed for a child Rng, whose stream is then independent of later draws from the parent.
#pragma once

#include "crdt/base/rng.h"

namespace crdt {

[[nodiscard]] inline Rng::Seed draw_seed(Rng& rng) {
  Rng::Seed seed;
  rng.fill(seed);
  return seed;
}

}  // namespace crdt
