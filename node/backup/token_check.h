// Finds out whether a peer's keys open the rotated secrets and the OAuth tokens in a backup.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/bytes.h"
#include "gossip/roster/keyring.h"
#include "node/engine/memory_store.h"

namespace node {

struct TokenCount {
  std::size_t stored = 0;
  std::size_t decrypted = 0;
  std::size_t locked_secrets = 0;  // Rotated secrets that the keys do not open.
};

class TokenCheck {
 public:
  static constexpr std::size_t kSampleBytesMax = 16 << 20;  // Tens of thousands of tokens.

  // Call this for each row of the backup, in order. It keeps the shares of rotated secrets, and a
  // sample of the token documents.
  void read(crdt::BytesView key, crdt::BytesView value);

  // Counts the sampled tokens. Corrupt documents are ignored.
  [[nodiscard]] TokenCount count(const gossip::Config& keys);

 private:
  MemoryStore sample_;
  crdt::Transaction& txn_ = sample_.begin();
  std::set<std::string> documents_;
  std::vector<crdt::Record> shares_;
  std::size_t bytes_ = 0;
};

}  // namespace node
