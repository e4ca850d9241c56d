// The keys of the Noise protocol: X25519 key pairs and the pre-shared key, 32 bytes each.
//
// A PublicKey is a peer's identity. A Secret is zeroed when it is destroyed, and compares in
// constant time.
//
// See the Noise Protocol Framework, revision 34, sections 4.1 and 12.1, and RFC 7748.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/base/rng.h"

namespace gossip {

// X25519 scalars and points, ChaCha20 keys and Noise's pre-shared keys all have this size.
inline constexpr std::size_t kKeyBytes = 32;

// Zeroes `bytes` in a way that the optimizer cannot remove.
void wipe(std::span<std::uint8_t> bytes);

[[nodiscard]] bool equal_in_constant_time(std::span<const std::uint8_t> a,
                                          std::span<const std::uint8_t> b);

template <class Tag, std::size_t kSize>
struct Secret {
  std::array<std::uint8_t, kSize> bytes{};

  ~Secret() { wipe(bytes); }
  bool operator==(const Secret& other) const { return equal_in_constant_time(bytes, other.bytes); }
};

using PrivateKey = Secret<struct PrivateKeyTag, kKeyBytes>;
using PreSharedKey = Secret<struct PreSharedKeyTag, kKeyBytes>;
using SharedSecret = Secret<struct SharedSecretTag, kKeyBytes>;

struct PublicKey {
  std::array<std::uint8_t, kKeyBytes> bytes{};

  auto operator<=>(const PublicKey&) const = default;
};

template <std::size_t kSize>
[[nodiscard]] crdt::BytesView view_of(const std::array<std::uint8_t, kSize>& bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), kSize};
}

// 64 lower-case hexadecimal digits.
[[nodiscard]] std::string to_hex(const PublicKey& key);

// For key files. The result is not wiped. It is not called to_hex(), so that a private key cannot
// be logged by accident.
[[nodiscard]] std::string exposed_hex(const PrivateKey& key);

[[nodiscard]] crdt::Result<PublicKey> public_key_from_hex(std::string_view text);
[[nodiscard]] crdt::Result<PrivateKey> private_key_from_hex(std::string_view text);

[[nodiscard]] PrivateKey draw_private_key(crdt::Rng& rng);
[[nodiscard]] PublicKey public_key_of(const PrivateKey& key);

// X25519. The result is equal for (a, public_key_of(b)) and (b, public_key_of(a)). Fails for a
// point of low order, which yields all zeros and would let a peer dictate the session keys.
[[nodiscard]] crdt::Result<SharedSecret> diffie_hellman(const PrivateKey& mine,
                                                        const PublicKey& theirs);

}  // namespace gossip
