// The state with which a Repository recovers from a restore, a disk rollback or a VM snapshot
// rollback. See "Old copies of a store" and "VM snapshots" in docs/design/consistency.md.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/document/dot.h"
#include "crdt/repository/log_row.h"

namespace crdt {

struct RepositoryState;

class RecoveryState {
 public:
  explicit RecoveryState(RepositoryState& state) : state_(state) {}
  RecoveryState(const RecoveryState&) = delete;
  RecoveryState& operator=(const RecoveryState&) = delete;

  // --- An old copy of the store ---

  // Returns true if a peer's cursor covers rows of an earlier epoch that this store no longer has.
  [[nodiscard]] bool has_lost_rows(const Cursor& cursor) const;
  // The reason why this store is catching up, such as a restore, or empty. It survives a restart.
  // crdt/repository/catch_up_stage.h says what the peer may do meanwhile.
  [[nodiscard]] const std::string& catching_up() const;
  void set_catching_up(const std::string& why);

  // --- Reused dots ---

  // True if the peer must restart with a new epoch, because dots of this one could be reused.
  [[nodiscard]] bool needs_new_epoch() const;
  void request_new_epoch();
  // Moves this epoch's writes to the replica id `new_id` after a fork (crdt/document/fork.h). In
  // each readable document of `common_counters`, it moves the dots above the given counter. It also
  // moves the epoch's own records in the log rows from `since` on.
  void reassign_writes(const std::map<std::string, std::uint64_t>& common_counters,
                       std::uint64_t since, ReplicaId new_id);
  // Voids this store's peer cursors and all cursors into this epoch when the next epoch begins.
  // `witness` is the peer that detected the rollback.
  void record_rollback(BytesView witness);
  // The peer that detected a rollback of the previous epoch, or empty.
  [[nodiscard]] const Bytes& witness() const;

 private:
  RepositoryState& state_;
};

}  // namespace crdt
