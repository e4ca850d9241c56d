#include "simulation/disk/storage.h"

#include <utility>

namespace simulation {

Storage memory_storage(WrapStore wrap) {
  return {[wrap = std::move(wrap)](NodeIndex, bool) { return std::make_unique<MemoryDisk>(wrap); },
          {}};
}

}  // namespace simulation
