#include "crdt/monoid/histogram.h"

#include <algorithm>
#include <bit>

namespace crdt {
namespace {

std::uint64_t bucket_floor(std::uint64_t value) {
  constexpr int kSignificantBits = 8;
  const int dropped = std::max(0, static_cast<int>(std::bit_width(value)) - kSignificantBits);
  return value >> dropped << dropped;
}

}  // namespace

std::uint64_t Histogram::count() const {
  std::uint64_t total = 0;
  for (const Bucket& bucket : buckets_) total += bucket.count;
  return total;
}

std::optional<std::uint64_t> Histogram::percentile(unsigned percent) const {
  const std::uint64_t rank = (count() * percent + 99) / 100;
  std::uint64_t seen = 0;
  for (const Bucket& bucket : buckets_) {
    seen += bucket.count;
    if (seen >= rank) return bucket.largest;
  }
  return std::nullopt;
}

void Histogram::insert(const Bucket& bucket) {
  const std::uint64_t floor = bucket_floor(bucket.largest);
  const auto place = std::ranges::lower_bound(buckets_, floor, {}, &Bucket::largest);
  if (place == buckets_.end() || bucket_floor(place->largest) != floor) {
    buckets_.insert(place, bucket);
  } else {
    *place = {std::max(place->largest, bucket.largest), place->count + bucket.count};
  }
}

void Histogram::combine(const Histogram& other) {
  for (const Bucket& bucket : other.buckets_) insert(bucket);
}

void Histogram::write(ByteWriter& out) const {
  out.varint(buckets_.size());
  for (const Bucket& bucket : buckets_) out.varint(bucket.largest).varint(bucket.count);
}

Histogram Histogram::read(ByteReader& in) {
  Histogram histogram;
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    histogram.insert({in.varint(), in.varint()});
  }
  return histogram;
}

}  // namespace crdt
