// A histogram of non-negative integers, for percentiles.
//
// Each value below 256 has its own bucket. Above that, values share a bucket if their eight highest
// bits are equal. A bucket remembers its largest value, so a percentile is always a value that was
// added, and exceeds the exact percentile by less than 0.8%. There are at most 7,424 buckets.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "crdt/monoid/monoid.h"

namespace crdt {

class Histogram {
 public:
  [[nodiscard]] std::uint64_t count() const;
  // The smallest value that at least `percent` percent of the values do not exceed (nearest rank).
  // Returns nothing if there are no values. REQUIRES percent <= 100.
  [[nodiscard]] std::optional<std::uint64_t> percentile(unsigned percent) const;

  void add(std::uint64_t value) { insert({value, 1}); }
  void combine(const Histogram& other);
  void write(ByteWriter& out) const;
  [[nodiscard]] static Histogram read(ByteReader& in);

  bool operator==(const Histogram&) const = default;

 private:
  struct Bucket {
    std::uint64_t largest = 0;
    std::uint64_t count = 0;

    bool operator==(const Bucket&) const = default;
  };

  void insert(const Bucket& bucket);

  std::vector<Bucket> buckets_;  // Ascending.
};

}  // namespace crdt
