// StoreView: what a store holds, read past its Replica, for checkers.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "crdt/document/state_hash.h"
#include "crdt/repository/log_row.h"
#include "node/engine/memory_store.h"

namespace tests {

struct StoreView {
  crdt::StoreDigest digest;
  std::map<std::string, crdt::StateHash> documents;  // By key.
  std::vector<std::string> board;    // "1a green disk full [U8]", and " contested" behind some.
  std::map<std::string, int> texts;  // How many tasks have this text.

  bool operator==(const StoreView&) const = default;
};

// REQUIRES no open transaction.
[[nodiscard]] StoreView view_of(node::MemoryStore& store);

}  // namespace tests
