#include "gossip/crypto/node_signature.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <initializer_list>
#include <span>

#include "crdt/base/check.h"

namespace gossip {
namespace {

// A number modulo the order of the curve's base point.
using Scalar = Secret<struct ScalarTag, crypto_core_ed25519_SCALARBYTES>;
using WideNumber = Secret<struct WideNumberTag, crypto_core_ed25519_NONREDUCEDSCALARBYTES>;
using ByteSpan = std::span<const std::uint8_t>;

static_assert(sizeof(WideNumber) == crypto_hash_sha512_BYTES);
static_assert(kSignatureBytes == 2 * kKeyBytes);

constexpr std::uint8_t kSignBit = 0x80;  // In the last byte of an encoded point.

Scalar reduced(const WideNumber& number) {
  Scalar scalar;
  crypto_core_ed25519_scalar_reduce(scalar.bytes.data(), number.bytes.data());
  return scalar;
}

Scalar hashed(std::initializer_list<ByteSpan> parts) {
  crypto_hash_sha512_state state;
  crypto_hash_sha512_init(&state);
  for (const ByteSpan part : parts) crypto_hash_sha512_update(&state, part.data(), part.size());
  WideNumber number;
  crypto_hash_sha512_final(&state, number.bytes.data());
  wipe({reinterpret_cast<std::uint8_t*>(&state), sizeof(state)});
  return reduced(number);
}

// The specification's calculate_key_pair.
struct EdwardsPair {
  Scalar secret;
  VerifyKey verify;
};

EdwardsPair edwards_pair_of(const PrivateKey& identity) {
  EdwardsPair pair;
  CHECK(crypto_scalarmult_ed25519_base(pair.verify.bytes.data(), identity.bytes.data()) == 0);
  WideNumber number;  // Clamped as in X25519 and the call above (RFC 7748, section 5).
  std::copy(identity.bytes.begin(), identity.bytes.end(), number.bytes.begin());
  number.bytes[0] &= 0xf8;
  number.bytes[kKeyBytes - 1] = (number.bytes[kKeyBytes - 1] & 0x7f) | 0x40;
  pair.secret = reduced(number);
  if ((pair.verify.bytes.back() & kSignBit) != 0) {
    crypto_core_ed25519_scalar_negate(pair.secret.bytes.data(), pair.secret.bytes.data());
    pair.verify.bytes.back() &= static_cast<std::uint8_t>(~kSignBit);
  }
  return pair;
}

}  // namespace

VerifyKey verify_key_of(const PrivateKey& identity) { return edwards_pair_of(identity).verify; }

Signature sign(const PrivateKey& identity, std::string_view purpose, crdt::BytesView bytes) {
  const EdwardsPair pair = edwards_pair_of(identity);
  const crdt::Bytes text = text_to_sign(purpose, bytes);
  const ByteSpan message(crdt::unsigned_data(text), text.size());
  // The specification's hash1 has the prefix 2^256 - 2, which is not the encoding of any point.
  std::array<std::uint8_t, kKeyBytes> first{};
  first.fill(0xff);
  first[0] = 0xfe;
  const std::array<std::uint8_t, 64> no_random_bytes{};
  const Scalar nonce = hashed({first, pair.secret.bytes, message, no_random_bytes});
  Signature signature;
  const std::span<std::uint8_t> point(signature.bytes.data(), kKeyBytes);
  CHECK(crypto_scalarmult_ed25519_base_noclamp(point.data(), nonce.bytes.data()) == 0);
  const Scalar challenge = hashed({point, pair.verify.bytes, message});
  Scalar product;
  crypto_core_ed25519_scalar_mul(product.bytes.data(), challenge.bytes.data(),
                                 pair.secret.bytes.data());
  crypto_core_ed25519_scalar_add(signature.bytes.data() + kKeyBytes, nonce.bytes.data(),
                                 product.bytes.data());
  return signature;
}

bool keys_match(const VerifyKey& signing_key, const PublicKey& node_key) {
  PublicKey other;
  return (signing_key.bytes.back() & kSignBit) == 0 &&
         crypto_sign_ed25519_pk_to_curve25519(other.bytes.data(), signing_key.bytes.data()) == 0 &&
         other == node_key;
}

}  // namespace gossip
