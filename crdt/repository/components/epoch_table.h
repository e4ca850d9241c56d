// The epochs of a store, and the log position at which each began.
//
// A peer's cursor names an epoch. The table tells how much of such a cursor is still true after the
// store was restored from a backup or rolled back.
#pragma once

#include <cstdint>

#include "crdt/base/bytes.h"
#include "crdt/document/dot.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class EpochTable {
 public:
  // Starts `epoch` after log row `head`. REQUIRES epoch != ReplicaId{}.
  void begin(Transaction& txn, ReplicaId epoch, std::uint64_t head);
  // Zero before begin().
  [[nodiscard]] ReplicaId current() const { return current_; }

  // Returns cursor.seq, limited to the last row of its epoch. Returns 0 for an unknown epoch.
  [[nodiscard]] std::uint64_t usable(Transaction& txn, const Cursor& cursor,
                                     std::uint64_t head) const;

  // Records that the peer `witness` detected a VM snapshot rollback of the current epoch. The next
  // begin() voids all cursors into this epoch and erases this store's peer cursors.
  static void record_rollback(Transaction& txn, BytesView witness);
  // The peer that detected a rollback of the previous epoch, or empty.
  [[nodiscard]] const Bytes& witness() const { return witness_; }

  // Asks the repository's owner to restart it with a new epoch.
  void request_new() { new_requested_ = true; }
  [[nodiscard]] bool new_requested() const { return new_requested_; }

 private:
  ReplicaId current_;
  Bytes witness_;
  bool new_requested_ = false;
};

}  // namespace crdt
