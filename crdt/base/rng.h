// A seeded random stream. It is the only source of randomness in pure code.
//
// The stream is ChaCha20 (libsodium) keyed with the seed. In production the seed comes from
// getrandom, and in the simulator from the run's seed. Equal seeds give equal streams, however the
// calls divide them.
#pragma once

#include <array>
#include <cstdint>
#include <span>

namespace crdt {

class Rng {
 public:
  using Seed = std::array<std::uint8_t, 32>;

  explicit Rng(const Seed& seed) : seed_(seed) {}

  void fill(std::span<std::uint8_t> out);

  // Uniform over all 2^64 values.
  std::uint64_t next();

  // Uniform in [0, bound), without modulo bias. REQUIRES bound > 0.
  std::uint64_t below(std::uint64_t bound);

 private:
  static constexpr std::size_t kBlockBytes = 512;  // One cipher call; enough for a few requests.

  void refill();

  Seed seed_;
  std::uint64_t blocks_drawn_ = 0;
  std::array<std::uint8_t, kBlockBytes> block_{};
  std::size_t used_ = kBlockBytes;
};

}  // namespace crdt
