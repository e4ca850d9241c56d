// The hash functions of the Noise protocol: 64-byte BLAKE2b, and HMAC and HKDF built on it.
//
// HMAC is the generic construction with a 128-byte block, not BLAKE2b's own keyed mode. See the
// Noise Protocol Framework, revision 34, sections 4.3 and 12.8, RFC 2104 and RFC 7693.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>

#include "crdt/base/bytes.h"
#include "gossip/crypto/noise_keys.h"

namespace gossip {

inline constexpr std::size_t kHashBytes = 64;  // HASHLEN of BLAKE2b in Noise.

using Hash = std::array<std::uint8_t, kHashBytes>;
using HashSecret = Secret<struct HashSecretTag, kHashBytes>;

// Both functions hash the concatenation of `parts`.
[[nodiscard]] Hash blake2b(std::initializer_list<crdt::BytesView> parts);
[[nodiscard]] HashSecret hmac_blake2b(const HashSecret& key,
                                      std::initializer_list<crdt::BytesView> parts);

// Noise's HKDF with three outputs. The two-output form yields the first two of these.
[[nodiscard]] std::array<HashSecret, 3> hkdf_blake2b(const HashSecret& chaining_key,
                                                     crdt::BytesView input);

}  // namespace gossip
