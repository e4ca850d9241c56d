// A fast 64-bit hash for checksums and digests: XXH3_64bits of xxHash without a seed. Its output is
// stable since xxHash 0.8.0.
//
// It is not collision resistant, so it detects accidents but not attacks. It runs over every stored
// byte, and costs a tenth as much as SipHash.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"

namespace crdt {

[[nodiscard]] std::uint64_t hash64(BytesView bytes);

// The finalizer of SplitMix64. Every input bit affects every output bit.
[[nodiscard]] constexpr std::uint64_t mix64(std::uint64_t value) {
  value = (value ^ value >> 30) * 0xbf58476d1ce4e5b9;
  value = (value ^ value >> 27) * 0x94d049bb133111eb;
  return value ^ value >> 31;
}

}  // namespace crdt
