// Ed25519 keys and signatures (RFC 8032, through libsodium), with which operators and tokens sign
// the roster. Nodes sign with their link keys instead (gossip/crypto/node_signature.h).
//
// A SigningSeed is secret and a VerifyKey is public. Every signature covers a `purpose` string, so
// that it is invalid in any other context. Signing is deterministic.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/base/rng.h"
#include "gossip/crypto/noise_keys.h"

namespace gossip {

inline constexpr std::size_t kSignatureBytes = 64;

using SigningSeed = Secret<struct SigningSeedTag, kKeyBytes>;

struct VerifyKey {
  std::array<std::uint8_t, kKeyBytes> bytes{};

  auto operator<=>(const VerifyKey&) const = default;
};

struct Signature {
  std::array<std::uint8_t, kSignatureBytes> bytes{};

  bool operator==(const Signature&) const = default;
};

[[nodiscard]] SigningSeed draw_signing_seed(crdt::Rng& rng);
[[nodiscard]] VerifyKey verify_key_of(const SigningSeed& seed);

// Returns the bytes that a signature covers.
[[nodiscard]] crdt::Bytes text_to_sign(std::string_view purpose, crdt::BytesView bytes);

[[nodiscard]] Signature sign(const SigningSeed& seed, std::string_view purpose,
                             crdt::BytesView bytes);
[[nodiscard]] bool verifies(const VerifyKey& key, std::string_view purpose, crdt::BytesView bytes,
                            const Signature& signature);

// Conversions to and from 64 lower-case hexadecimal digits.
[[nodiscard]] std::string to_hex(const VerifyKey& key);
[[nodiscard]] std::string exposed_hex(const SigningSeed& seed);
[[nodiscard]] crdt::Result<VerifyKey> verify_key_from_hex(std::string_view text);
[[nodiscard]] crdt::Result<SigningSeed> signing_seed_from_hex(std::string_view text);

// Derives a separate key for `purpose` and `subject` from a cluster secret.
[[nodiscard]] PreSharedKey derive_key(const PreSharedKey& secret, std::string_view purpose,
                                      crdt::BytesView subject);

}  // namespace gossip
