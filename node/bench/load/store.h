// Prepares the store of a stopped peer for a benchmark.
//
// A transaction that fails leaves the store unchanged.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>

#include "crdt/base/result.h"

namespace node::bench {

struct BenchStore {
  std::filesystem::path folder;
  std::string cluster;
  std::string node;
};

// fill_store() creates a store with `channels` channels of this many tasks each. It REQUIRES that
// the store does not exist.
inline constexpr std::uint64_t kFilledTasks = 12;
[[nodiscard]] crdt::Result<void> fill_store(
    const BenchStore& store, std::uint64_t channels,
    const std::function<void(std::uint64_t done)>& on_progress);

// Changes one task in each of `count` evenly spaced channels. `round` counts the calls from 0.
// Returns the encrypted size of the messages that carry exactly these changes.
[[nodiscard]] crdt::Result<std::uint64_t> change_store(const BenchStore& store,
                                                       std::uint64_t channels, std::uint64_t count,
                                                       std::uint64_t round);

// Erases the store's cursors for other peers' logs.
[[nodiscard]] crdt::Result<void> erase_cursors(const BenchStore& store);

}  // namespace node::bench
