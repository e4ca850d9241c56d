#include "slack/workspace/feature/vault.h"

#include <sodium.h>

#include <algorithm>

#include "slack/runtime/feature/packed.h"

namespace slack {
namespace {

constexpr std::size_t kNonceBytes = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr std::size_t kOverheadBytes = kNonceBytes + crypto_aead_xchacha20poly1305_ietf_ABYTES;

struct Ticket {
  std::string content;
  crdt::WallTime expires;

  static auto fields(auto& self) { return std::tie(self.content, self.expires); }
};

unsigned char* writable(crdt::Bytes& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

}  // namespace

crdt::Bytes Vault::derive(std::string_view purpose, crdt::BytesView input) const {
  const crdt::Bytes message = crdt::ByteWriter()
                                  .length_prefixed("muster vault 1")
                                  .length_prefixed(purpose)
                                  .bytes(input)
                                  .take();
  crdt::Bytes hash(crypto_generichash_BYTES, '\0');
  crypto_generichash(writable(hash), hash.size(), crdt::unsigned_data(message), message.size(),
                     crdt::unsigned_data(secrets_), std::min(secrets_.size(), kSecretBytes));
  return hash;
}

crdt::Bytes Vault::encrypt(std::string_view purpose, crdt::BytesView plain) const {
  const crdt::Bytes key = derive("key", purpose);
  crdt::Bytes cipher = derive("nonce", crdt::Bytes(key).append(plain));
  cipher.resize(kOverheadBytes + plain.size());
  crypto_aead_xchacha20poly1305_ietf_encrypt(
      writable(cipher) + kNonceBytes, nullptr, crdt::unsigned_data(plain), plain.size(), nullptr, 0,
      nullptr, crdt::unsigned_data(cipher), crdt::unsigned_data(key));
  return cipher;
}

std::optional<crdt::Bytes> Vault::decrypt(std::string_view purpose, crdt::BytesView cipher) const {
  for (std::size_t at = 0; at < secrets_.size(); at += kSecretBytes) {
    const Vault one(crdt::BytesView(secrets_).substr(at, kSecretBytes));
    if (auto plain = one.decrypt_current(purpose, cipher)) return plain;
  }
  return std::nullopt;
}

std::optional<crdt::Bytes> Vault::decrypt_current(std::string_view purpose,
                                                  crdt::BytesView cipher) const {
  if (secrets_.empty() || cipher.size() < kOverheadBytes) return std::nullopt;
  const crdt::Bytes key = derive("key", purpose);
  crdt::Bytes plain(cipher.size() - kOverheadBytes, '\0');
  const int failed = crypto_aead_xchacha20poly1305_ietf_decrypt(
      writable(plain), nullptr, nullptr, crdt::unsigned_data(cipher) + kNonceBytes,
      cipher.size() - kNonceBytes, nullptr, 0, crdt::unsigned_data(cipher),
      crdt::unsigned_data(key));
  if (failed != 0) return std::nullopt;
  return plain;
}

std::string Vault::ticket(std::string_view purpose, const std::string& content,
                          crdt::WallTime expires) const {
  return crdt::to_hex(encrypt(purpose, pack(Ticket{content, expires})));
}

std::optional<std::string> Vault::redeem(std::string_view purpose, std::string_view ticket,
                                         crdt::WallTime now) const {
  const auto plain = decrypt_current(purpose, crdt::from_hex(ticket));
  if (!plain) return std::nullopt;
  const auto opened = unpack<Ticket>(*plain);
  return now <= opened.expires ? std::optional(opened.content) : std::nullopt;
}

}  // namespace slack
