// Reads a consistent snapshot of a store, including the changes in its journal. The peer may be
// running. Not thread-safe.
//
// A peer may overwrite journal pages once the store's replay position has passed them. The pages
// that were read are therefore valid if the position is unchanged afterwards. Otherwise open()
// takes another snapshot.
#pragma once

#include <memory>
#include <string>

#include "crdt/base/result.h"
#include "node/disk/journal_file.h"
#include "node/disk/lmdb_snapshot.h"
#include "node/engine/write_behind.h"

namespace node {

class StoreReader {
 public:
  [[nodiscard]] static crdt::Result<std::unique_ptr<StoreReader>> open(const std::string& dir);

  [[nodiscard]] const LmdbSnapshot& snapshot() const { return *snapshot_; }

  [[nodiscard]] crdt::Transaction& begin() { return store_.begin(); }
  // Fails if any read has failed. The caller must then discard what it read.
  [[nodiscard]] crdt::Result<void> end();

 private:
  StoreReader(std::unique_ptr<LmdbSnapshot> snapshot, const std::string& dir);

  [[nodiscard]] crdt::Result<bool> is_consistent() const;

  std::unique_ptr<LmdbSnapshot> snapshot_;
  JournalFile journal_;
  WriteBehind store_;  // Never flushes, so the whole journal stays in its memtable.
};

}  // namespace node
