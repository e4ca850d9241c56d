// Keeps the committed contents of the memtables recoverable while a transaction changes them.
//
// A failed transaction is normally undone by replaying the journal. If the journal is corrupt, the
// memtables hold the only copy of the acknowledged writes, and this class rebuilds them instead.
#pragma once

#include <cstddef>
#include <vector>

#include "crdt/base/bytes.h"
#include "node/engine/memtable.h"

namespace node {

class CommittedRows {
 public:
  // Saves the state of a row before the transaction's first write to it.
  void save(const Memtable::Row& row, bool is_new);
  // Takes a table whose rows may not be durable elsewhere yet. Later tables override earlier ones.
  void retain(Memtable table);
  // Call when the retained tables have been flushed durably.
  void release_tables() { tables_.clear(); }
  // Call when the transaction has committed or has been undone.
  void clear();

  // Returns the retained tables merged, without the transaction's writes.
  [[nodiscard]] Memtable rebuild();

 private:
  enum class State { kAbsent, kErased, kValue };
  struct Saved {
    const Memtable::Row* row = nullptr;
    State state = State::kAbsent;
    std::size_t offset = 0;  // The value's offset in values_.
    std::size_t size = 0;
  };

  std::vector<Memtable> tables_;
  std::vector<Saved> saved_;
  crdt::Bytes values_;
};

}  // namespace node
