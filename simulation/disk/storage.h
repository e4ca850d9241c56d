// Creates the disks of a simulated cluster.
#pragma once

#include <functional>
#include <memory>

#include "simulation/disk/memory_disk.h"
#include "simulation/plan/plan.h"

namespace simulation {

// What nodes keep their state on.
struct Storage {
  // `copy`: of a node that is down, for readers, as what is opened over a disk may write to it.
  std::function<std::unique_ptr<Disk>(NodeIndex node, bool copy)> make_disk;
  // What a running node's process sees of its disk's store; the store itself where this is empty.
  std::function<std::unique_ptr<node::Store>(std::unique_ptr<node::Store> store, const Disk& disk)>
      watch;
};

// Disks in memory, with what `wrap` makes over them.
[[nodiscard]] Storage memory_storage(WrapStore wrap = {});

}  // namespace simulation
