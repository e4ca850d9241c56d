#include "crdt/monoid/distinct.h"

#include <algorithm>
#include <limits>

#include "crdt/base/hash64.h"

namespace crdt {

// Of n uniform hashes, the kth smallest lies about k / n of the way through their range.
std::uint64_t Distinct::value() const {
  if (hashes_.size() < kHashesMax) return hashes_.size();
  const std::uint64_t spacing = hashes_.back() / (kHashesMax - 1);
  return std::max<std::uint64_t>(kHashesMax, std::numeric_limits<std::uint64_t>::max() / spacing);
}

void Distinct::add(BytesView item) { insert(hash64(item)); }

void Distinct::insert(std::uint64_t hash) {
  if (hashes_.size() == kHashesMax && hash >= hashes_.back()) return;
  const auto place = std::ranges::lower_bound(hashes_, hash);
  if (place != hashes_.end() && *place == hash) return;
  hashes_.insert(place, hash);
  if (hashes_.size() > kHashesMax) hashes_.pop_back();
}

void Distinct::combine(const Distinct& other) {
  for (const std::uint64_t hash : other.hashes_) insert(hash);
}

void Distinct::write(ByteWriter& out) const {
  out.varint(hashes_.size());
  for (const std::uint64_t hash : hashes_) out.number(hash);
}

Distinct Distinct::read(ByteReader& in) {
  Distinct distinct;
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    distinct.insert(in.number());
  }
  return distinct;
}

}  // namespace crdt
