// Finds the earliest of several optional deadlines.
#pragma once

#include <optional>

#include "crdt/base/instant.h"

namespace crdt {

inline void keep_earliest(std::optional<Instant>& earliest,
                          const std::optional<Instant>& candidate) {
  if (candidate && (!earliest || *candidate < *earliest)) earliest = candidate;
}

}  // namespace crdt
