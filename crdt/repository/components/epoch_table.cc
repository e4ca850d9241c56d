#include "crdt/repository/components/epoch_table.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "crdt/base/byte_io.h"
#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/repository/components/cursors.h"
#include "crdt/repository/keyspace.h"

namespace crdt {

void EpochTable::begin(Transaction& txn, ReplicaId epoch, std::uint64_t head) {
  CHECK(epoch != ReplicaId{});
  current_ = epoch;
  // An epoch without writes stays listed, because a peer's cursor may name it. Several epochs can
  // therefore begin at one row, and the ordinal keeps them in order.
  const auto last = txn.last_key(keyspace::epochs(), keyspace::epochs_end());
  const std::uint64_t ordinal = last ? ByteReader(keyspace::tail_of(*last)).number() + 1 : 1;
  const auto witness = txn.get(keyspace::rollback_witness());
  witness_ = witness.value_or("");
  if (witness) {
    txn.erase(keyspace::rollback_witness());
    erase_peer_cursors(txn);
  }
  txn.put(keyspace::epoch(ordinal, witness ? 1 : head + 1, epoch.value), {});
}

std::uint64_t EpochTable::usable(Transaction& txn, const Cursor& cursor, std::uint64_t head) const {
  if (cursor.epoch == current_) return std::min(cursor.seq, head);
  std::optional<std::uint64_t> end;  // The last row of the cursor's epoch.
  bool found = false;
  txn.scan(keyspace::epochs(), keyspace::epochs_end(), [&](BytesView key, BytesView) {
    ByteReader in(keyspace::tail_of(key));
    std::ignore = in.number();  // The ordinal.
    const std::uint64_t first = in.number();
    if (found) {
      end = first - 1;
      return false;
    }
    found = in.number() == cursor.epoch.value;
    return true;
  });
  if (!found) return injected(Bug::kUnknownRunTrusted) ? std::min(cursor.seq, head) : 0;
  if (injected(Bug::kTurso8129)) end.reset();
  return std::min({cursor.seq, end.value_or(head), head});
}

void EpochTable::record_rollback(Transaction& txn, BytesView witness) {
  txn.put(keyspace::rollback_witness(), witness);
}

}  // namespace crdt
