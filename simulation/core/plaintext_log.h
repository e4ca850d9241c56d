// Remembers the plaintext of the messages that peers encrypt, so that a checker can read what is on
// the wire without keys and without changing a byte of it.
//
// plaintext_log.cc defines libsodium's crypto_aead_chacha20poly1305_ietf_encrypt(), with the same
// results. It records only while a PlaintextLog exists. Not thread-safe.
#pragma once

#include <map>
#include <optional>

#include "crdt/base/bytes.h"

namespace simulation {

class PlaintextLog {
 public:
  // REQUIRES that no other instance exists.
  PlaintextLog();
  ~PlaintextLog();
  PlaintextLog(const PlaintextLog&) = delete;
  PlaintextLog& operator=(const PlaintextLog&) = delete;

  void add(crdt::BytesView ciphertext, crdt::BytesView plaintext);
  // Returns the plaintext of a transport message, once. Returns nothing for a handshake message.
  [[nodiscard]] std::optional<crdt::Bytes> take(crdt::BytesView ciphertext);

 private:
  std::map<crdt::Bytes, crdt::Bytes, std::less<>> plaintexts_;  // By authentication tag.
};

}  // namespace simulation
