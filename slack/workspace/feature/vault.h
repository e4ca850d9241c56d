// Encrypts and signs under a key that is derived from the cluster secret.
//
// Every operation takes a purpose. Data made for one purpose is invalid for all others.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/base/instant.h"

namespace slack {

class Vault {
 public:
  static constexpr std::size_t kSecretBytes = 32;

  // `secrets` is the current secret, followed by the earlier ones. Only decrypt() uses those. If it
  // is empty, decrypt() and redeem() accept nothing.
  explicit Vault(crdt::BytesView secrets) : secrets_(secrets) {}

  // XChaCha20-Poly1305. The nonce is a keyed hash of the input, so that a VM snapshot rollback
  // cannot reuse it for other data.
  [[nodiscard]] crdt::Bytes encrypt(std::string_view purpose, crdt::BytesView plain) const;
  [[nodiscard]] std::optional<crdt::Bytes> decrypt(std::string_view purpose,
                                                   crdt::BytesView cipher) const;

  // Returns an opaque hexadecimal ticket that any peer can redeem for `content` until `expires`.
  [[nodiscard]] std::string ticket(std::string_view purpose, const std::string& content,
                                   crdt::WallTime expires) const;
  [[nodiscard]] std::optional<std::string> redeem(std::string_view purpose, std::string_view ticket,
                                                  crdt::WallTime now) const;

  // Returns 32 bytes that cannot be predicted without the secret.
  [[nodiscard]] crdt::Bytes derive(std::string_view purpose, crdt::BytesView input) const;

 private:
  [[nodiscard]] std::optional<crdt::Bytes> decrypt_current(std::string_view purpose,
                                                           crdt::BytesView cipher) const;

  crdt::Bytes secrets_;
};

}  // namespace slack
