#include "simulation/disk/journaled_disk.h"

#include <stdexcept>

#include "simulation/core/random_stream.h"

namespace simulation {

JournaledDisk::JournaledDisk(MemoryDisk& disk, const node::WriteBehind::Limits& limits)
    : Journaled(disk, limits.journal_pages, limits), ForwardingStore(behind) {
  if (const auto opened = behind.open(); !opened) {
    throw std::runtime_error(opened.error().message);
  }
}

node::WriteBehind::Limits journal_limits(std::uint64_t seed) {
  RandomStream random(seed, "journal");
  node::WriteBehind::Limits limits;
  limits.memtable_bytes = random.pick(std::vector<std::size_t>{2'000, 20'000, 200'000});
  limits.journal_pages = random.pick(std::vector<std::uint64_t>{8, 64, 512});
  return limits;
}

Storage journaled_storage(std::uint64_t seed) {
  return memory_storage([limits = journal_limits(seed)](MemoryDisk& disk) {
    return std::make_unique<JournaledDisk>(disk, limits);
  });
}

}  // namespace simulation
