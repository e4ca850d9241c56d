// Remembers the most recent ids in bounded memory, to drop repeats.
#pragma once

#include <absl/container/flat_hash_set.h>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include "crdt/base/hash64.h"

namespace node::cli {

// Holds at least the last `capacity` distinct ids, and at most twice as many.
class RecentIds {
 public:
  explicit RecentIds(std::size_t capacity) : capacity_(capacity) {}

  // Returns false for a repeat.
  [[nodiscard]] bool insert(std::string_view id) {
    const std::uint64_t hash = crdt::hash64(id);
    if (older_.contains(hash) || !newer_.insert(hash).second) return false;
    if (newer_.size() == capacity_) older_ = std::exchange(newer_, {});
    return true;
  }

 private:
  std::size_t capacity_;
  absl::flat_hash_set<std::uint64_t> older_;
  absl::flat_hash_set<std::uint64_t> newer_;
};

}  // namespace node::cli
