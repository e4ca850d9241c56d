// Counts distinct values in bounded space, by keeping their smallest hashes ("k minimum values").
//
// The count is exact below kHashesMax. From there on it is an estimate with a standard error of
// 1.6%, and the same estimate in any order.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "crdt/monoid/monoid.h"

namespace crdt {

class Distinct {
 public:
  static constexpr std::size_t kHashesMax = 4096;  // 32 KiB.

  [[nodiscard]] std::uint64_t value() const;

  void add(BytesView item);
  void combine(const Distinct& other);
  void write(ByteWriter& out) const;
  [[nodiscard]] static Distinct read(ByteReader& in);

  bool operator==(const Distinct&) const = default;

 private:
  void insert(std::uint64_t hash);

  std::vector<std::uint64_t> hashes_;  // Strictly ascending.
};

}  // namespace crdt
