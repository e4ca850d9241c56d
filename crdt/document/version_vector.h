// The highest counter that a document has seen from each replica.
//
// An entry n covers all of that replica's dots from 1 to n, so there are no gaps. An entry takes 16
// bytes, and a document has one for each epoch that wrote to it.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "crdt/document/dot.h"

namespace crdt {

class VersionVector {
 public:
  using Entry = std::pair<ReplicaId, std::uint64_t>;

  VersionVector() = default;
  VersionVector(std::initializer_list<Entry> entries);

  // Returns the counter of `replica`, or 0 if it is unknown.
  [[nodiscard]] std::uint64_t of(ReplicaId replica) const;
  [[nodiscard]] bool covers(const Dot& dot) const { return dot.counter <= of(dot.replica); }
  [[nodiscard]] bool covers(const VersionVector& other) const;

  // Raises one entry to `counter`. REQUIRES counter >= of(replica).
  void advance(ReplicaId replica, std::uint64_t counter);

  // Raises this vector to the least upper bound of both. Returns true if any entry grew.
  bool join(const VersionVector& other);

  // Returns the entries that are greater than those of `base`.
  [[nodiscard]] VersionVector ahead_of(const VersionVector& base) const;

  [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }
  [[nodiscard]] bool empty() const { return entries_.empty(); }

  bool operator==(const VersionVector&) const = default;

 private:
  std::vector<Entry> entries_;  // Sorted by replica, counters > 0.
};

}  // namespace crdt
