// Creates the disks of a simulated cluster.
#pragma once

#include <functional>
#include <memory>

#include "simulation/disk/memory_disk.h"
#include "simulation/plan/plan.h"

namespace simulation {

struct Storage {
  // `copy` requests a scratch disk for reading a stopped node's data, because opening a store may
  // write to it.
  std::function<std::unique_ptr<Disk>(NodeIndex node, bool copy)> make_disk;
  // If set, wraps the store of each running node.
  std::function<std::unique_ptr<node::Store>(std::unique_ptr<node::Store> store, const Disk& disk)>
      watch;
};

// Returns storage that gives every node a MemoryDisk, with the store that `wrap` builds on it.
[[nodiscard]] Storage memory_storage(WrapStore wrap = {});

}  // namespace simulation
