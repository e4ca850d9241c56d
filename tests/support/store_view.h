// Reads a store directly, bypassing its Replica, so that tests can check its contents.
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
  // One line per task, such as "1a green disk full [U8]". A conflict appends " contested".
  std::vector<std::string> board;
  std::map<std::string, int> texts;  // The number of tasks with each text.

  bool operator==(const StoreView&) const = default;
};

// REQUIRES no open transaction.
[[nodiscard]] StoreView view_of(node::MemoryStore& store);

}  // namespace tests
