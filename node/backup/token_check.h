// Finds out whether a cluster secret decrypts the OAuth tokens in a backup.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "crdt/base/bytes.h"
#include "node/engine/memory_store.h"

namespace node {

struct TokenCount {
  std::size_t stored = 0;
  std::size_t decrypted = 0;
};

class TokenCheck {
 public:
  static constexpr std::size_t kSampleBytesMax = 16 << 20;  // Tens of thousands of tokens.

  // Call this for each row of the backup, in order. It keeps a sample of the token documents.
  void read(crdt::BytesView key, crdt::BytesView value);

  // Counts the sampled tokens. Corrupt documents are ignored.
  [[nodiscard]] TokenCount count(crdt::BytesView cluster_secret);

 private:
  MemoryStore sample_;
  crdt::Transaction& txn_ = sample_.begin();
  std::set<std::string> documents_;
  std::size_t bytes_ = 0;
};

}  // namespace node
