// A grudge lists the senders whose messages each node drops, as in Jepsen's partition nemesis.
//
// The shapes follow jepsen.nemesis (complete-grudge, bisect, split-one, majorities-ring-perfect)
// and jepsen.nemesis.combined/grudge.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "simulation/core/random_stream.h"

namespace tests::maelstrom {

enum class Shape { kOne, kMajority, kMajoritiesRing, kMinorityThird };

using Grudge = std::vector<std::set<std::size_t>>;  // By receiver: the senders it drops.

[[nodiscard]] Grudge draw_grudge(Shape shape, std::size_t nodes, simulation::RandomStream& random);

}  // namespace tests::maelstrom
