// The production journal and write-behind layer (node/engine/write_behind.h) on a MemoryDisk.
//
// Its limits are drawn from the seed and are far below production's. A few simulated minutes then
// fill the journal, trim it and wrap its ring, which takes hours in production. As in production,
// the ring has the journal's maximum size.
//
// The constructor and begin() throw if the journal is corrupted, and the node does not start.
#pragma once

#include "node/engine/write_behind.h"
#include "simulation/disk/forwarding_store.h"
#include "simulation/disk/storage.h"

namespace simulation {

class JournaledDisk final : private Journaled, public ForwardingStore {
 public:
  JournaledDisk(MemoryDisk& disk, const node::WriteBehind::Limits& limits);
};

// Returns the limits that all nodes of a run use.
[[nodiscard]] node::WriteBehind::Limits journal_limits(std::uint64_t seed);

// Returns storage that gives every node a JournaledDisk.
[[nodiscard]] Storage journaled_storage(std::uint64_t seed);

}  // namespace simulation
