// A counter that peers can increment and decrement concurrently (a PN-counter).
//
// Each replica writes only its own leaf, "<prefix>/<replica id in 16 hex digits>", which holds the
// sum of its increments and the sum of its decrements. The sums saturate at 2^64 - 1, and the total
// at the limits of int64.
//
// A counter cannot be reset, removed or compacted. A concurrent increment would undo a reset, and
// would count a compacted leaf twice. To count data that can be purged, count its records instead.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "crdt/document/document.h"
#include "crdt/document/edit.h"

namespace crdt {

class Counter {
 public:
  explicit Counter(std::string prefix) : prefix_(std::move(prefix)) {}

  [[nodiscard]] std::int64_t total(const Document& document) const;

  // Adds `amount` to the leaf of edit.self(). Several calls in one Edit accumulate.
  void add(Edit& edit, std::int64_t amount) const;

  [[nodiscard]] std::string path(ReplicaId replica) const;

 private:
  std::string prefix_;
};

}  // namespace crdt
