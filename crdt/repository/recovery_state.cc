#include "crdt/repository/recovery_state.h"

#include <tuple>
#include <utility>
#include <vector>

#include "crdt/base/checksum.h"
#include "crdt/document/fork.h"
#include "crdt/repository/components/repository_state.h"
#include "crdt/repository/keyspace.h"

namespace crdt {

bool RecoveryState::has_lost_rows(const Cursor& cursor) const {
  return cursor.epoch != ReplicaId{} && cursor.epoch != state_.epochs.current() &&
         cursor.seq > state_.epochs.usable(*state_.txn, cursor, state_.log.head());
}

const std::string& RecoveryState::catching_up() const { return state_.catching_up; }

void RecoveryState::set_catching_up(const std::string& why) {
  state_.catching_up = why;
  if (why.empty()) {
    state_.txn->erase(keyspace::catching_up());
  } else {
    state_.txn->put(keyspace::catching_up(), with_checksum(why));
  }
}

bool RecoveryState::needs_new_epoch() const { return state_.epochs.new_requested(); }

void RecoveryState::request_new_epoch() { state_.epochs.request_new(); }

void RecoveryState::reassign_writes(const std::map<std::string, std::uint64_t>& common_counters,
                                    std::uint64_t since, ReplicaId new_id) {
  Transaction& txn = *state_.txn;
  const ReplicaId epoch = state_.epochs.current();
  state_.scrubber.restart();  // Renamed records can cross its position.

  // The key of an epoch's own record has the replica id after its first byte.
  const Bytes id = big_endian(epoch.value);
  std::vector<Bytes> own_records;
  std::ignore = state_.log.scan(txn, since - 1, [&](std::uint64_t, const LogRow& row) {
    for (const Bytes& key : row.records) {
      if (key.size() > id.size() && key.compare(1, id.size(), id) == 0) own_records.push_back(key);
    }
    return true;
  });

  for (const auto& [key, counter] : common_counters) {
    const Result<CachedDocument*> entry = state_.documents.load(txn, key);
    if (!entry || (*entry)->document.version().of(epoch) <= counter) continue;
    Document moved = reassign_dots((*entry)->document, epoch, counter, new_id);
    state_.documents.replace(txn, key, **entry, std::move(moved), state_.log.head() + 1);
    state_.append(LogRow{{}, {key}, {}, {}, {}});
  }
  for (const Bytes& key : own_records) {
    const Bytes renamed = Bytes(key).replace(1, id.size(), big_endian(new_id.value));
    if (state_.records.rename(txn, key, renamed)) state_.append(LogRow{{}, {}, {renamed}, {}, {}});
  }
}

void RecoveryState::record_rollback(BytesView witness) {
  EpochTable::record_rollback(*state_.txn, witness);
}

const Bytes& RecoveryState::witness() const { return state_.epochs.witness(); }

}  // namespace crdt
