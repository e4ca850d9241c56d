// Maps each live dot of a document to the location of its leaf.
//
// Each replica has a sorted array of its live counters. Counters increase, so insertions normally
// append. With an 8-byte Location, a dot takes 16 bytes. A lookup costs a few cache misses, and an
// erase moves a few kilobytes in a document with thousands of leaves.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "crdt/document/dot.h"

namespace crdt {

template <class Location>
class DotIndex {
 public:
  // Returns false, and changes nothing, if the dot is already present.
  bool insert(const Dot& dot, Location location) {
    auto replica_dots = lower_bound_of(dot.replica);
    if (replica_dots == replicas_.end() || replica_dots->replica != dot.replica)
      replica_dots = replicas_.insert(replica_dots, {dot.replica, {}});
    const auto at = position_in(replica_dots->entries, dot.counter);
    if (at != replica_dots->entries.end() && at->counter == dot.counter) return false;
    replica_dots->entries.insert(at, {dot.counter, location});
    ++size_;
    return true;
  }

  // REQUIRES that the dot is present.
  void erase(const Dot& dot) {
    const auto replica_dots = lower_bound_of(dot.replica);
    replica_dots->entries.erase(position_in(replica_dots->entries, dot.counter));
    if (replica_dots->entries.empty()) replicas_.erase(replica_dots);
    --size_;
  }

  // Returns nullptr if the dot is absent. The result is valid until the index changes.
  [[nodiscard]] const Location* find(const Dot& dot) const {
    const auto replica_dots = lower_bound_of(dot.replica);
    if (replica_dots == replicas_.end() || replica_dots->replica != dot.replica) return nullptr;
    const auto at = position_in(replica_dots->entries, dot.counter);
    return at == replica_dots->entries.end() || at->counter != dot.counter ? nullptr
                                                                           : &at->location;
  }

  [[nodiscard]] std::size_t size() const { return size_; }

  [[nodiscard]] std::size_t memory_bytes() const {
    return replicas_.capacity() * sizeof(ReplicaDots) + size_ * sizeof(Entry) * 3 / 2;
  }

  // Appends all dots to `dots`, in order.
  void append_dots(std::vector<Dot>& dots) const {
    for (const ReplicaDots& replica_dots : replicas_) {
      for (const Entry& entry : replica_dots.entries)
        dots.push_back({replica_dots.replica, entry.counter});
    }
  }

  // Appends the dots of `replica` with a counter in [first, last] to `dots`, in order.
  void append_dots(ReplicaId replica, std::uint64_t first, std::uint64_t last,
                   std::vector<Dot>& dots) const {
    const auto replica_dots = lower_bound_of(replica);
    if (replica_dots == replicas_.end() || replica_dots->replica != replica) return;
    for (auto at = position_in(replica_dots->entries, first);
         at != replica_dots->entries.end() && at->counter <= last; ++at) {
      dots.push_back({replica, at->counter});
    }
  }

 private:
  struct Entry {
    std::uint64_t counter = 0;
    Location location;
  };
  struct ReplicaDots {
    ReplicaId replica;
    std::vector<Entry> entries;  // Never empty between calls.
  };

  template <class Entries>
  static auto position_in(Entries& entries, std::uint64_t counter) {
    const auto before = [](const Entry& entry, std::uint64_t c) { return entry.counter < c; };
    // Fast path for a new counter.
    if (entries.empty() || entries.back().counter < counter) return entries.end();
    return std::lower_bound(entries.begin(), entries.end(), counter, before);
  }

  template <class Replicas>
  static auto lower_bound_in(Replicas& replicas, ReplicaId replica) {
    return std::lower_bound(
        replicas.begin(), replicas.end(), replica,
        [](const ReplicaDots& replica_dots, ReplicaId r) { return replica_dots.replica < r; });
  }
  auto lower_bound_of(ReplicaId replica) { return lower_bound_in(replicas_, replica); }
  auto lower_bound_of(ReplicaId replica) const { return lower_bound_in(replicas_, replica); }

  std::vector<ReplicaDots> replicas_;  // Sorted by replica.
  std::size_t size_ = 0;
};

}  // namespace crdt
