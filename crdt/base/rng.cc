#include "crdt/base/rng.h"

#include <sodium.h>

#include <algorithm>
#include <cstring>
#include <limits>

#include "crdt/base/check.h"

namespace crdt {

void Rng::refill() {
  // The nonce is the block number, which cannot overflow during the life of a process.
  std::array<std::uint8_t, crypto_stream_chacha20_NONCEBYTES> nonce{};
  static_assert(sizeof(blocks_drawn_) == crypto_stream_chacha20_NONCEBYTES);
  for (std::size_t i = 0; i < nonce.size(); ++i) nonce[i] = (blocks_drawn_ >> (8 * i)) & 255;
  ++blocks_drawn_;
  CHECK(crypto_stream_chacha20(block_.data(), block_.size(), nonce.data(), seed_.data()) == 0);
  used_ = 0;
}

void Rng::fill(std::span<std::uint8_t> out) {
  while (!out.empty()) {
    if (used_ == block_.size()) refill();
    const std::size_t count = std::min(out.size(), block_.size() - used_);
    std::memcpy(out.data(), block_.data() + used_, count);
    used_ += count;
    out = out.subspan(count);
  }
}

std::uint64_t Rng::next() {
  std::array<std::uint8_t, 8> bytes;
  fill(bytes);
  std::uint64_t value = 0;
  for (const std::uint8_t byte : bytes) value = value << 8 | byte;
  return value;
}

std::uint64_t Rng::below(std::uint64_t bound) {
  CHECK(bound > 0);
  // Values from the last multiple of `bound` upward would favor small results, so they are
  // rejected.
  const std::uint64_t limit = std::numeric_limits<std::uint64_t>::max() / bound * bound;
  std::uint64_t value = next();
  while (value >= limit) value = next();
  return value % bound;
}

}  // namespace crdt
