// DotIndex: where each live dot of a document is to be found.
//
// Shape    for each replica an array of its live counters in order, each with its place. A replica
//          counts upwards, so what it writes goes to the end of its array; what dies leaves no gap.
// Size     16 bytes a dot where a Place has 8: one that is looked up costs a few misses of the
//          cache, and a document of thousands of leaves moves some kilobytes when one dies.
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
  // False, and nothing changes, where the dot is there already.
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

  // REQUIRES the dot to be there.
  void erase(const Dot& dot) {
    const auto replica_dots = lower_bound_of(dot.replica);
    replica_dots->entries.erase(position_in(replica_dots->entries, dot.counter));
    if (replica_dots->entries.empty()) replicas_.erase(replica_dots);
    --size_;
  }

  // nullptr where the dot is not there. Valid until the index changes.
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

  // The dots in order, behind those that `dots` holds.
  void append_dots(std::vector<Dot>& dots) const {
    for (const ReplicaDots& replica_dots : replicas_) {
      for (const Entry& entry : replica_dots.entries)
        dots.push_back({replica_dots.replica, entry.counter});
    }
  }

  // The dots of `replica` with a counter in [first, last], in order, behind those in `dots`.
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
    // Most often it is behind all others.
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

  std::vector<ReplicaDots> replicas_;  // In the order of their replicas.
  std::size_t size_ = 0;
};

}  // namespace crdt
