#include "gossip/sync/unacknowledged_writes.h"

#include <algorithm>

#include "crdt/document/fork.h"

namespace gossip {

void UnacknowledgedWrites::record_write(std::uint64_t seq, const crdt::Change& change,
                                        crdt::ReplicaId self) {
  for (const crdt::DocumentDelta& written : change.deltas) {
    const std::uint64_t first_counter = written.delta.advance.of(self);
    if (first_counter == 0) continue;
    const auto [found, fresh] = entries_.try_emplace(written.key);
    Entry& entry = found->second;
    if (fresh) {
      entry = {written.delta.after.of(self), first_counter, seq, seq};
    } else {
      by_last_row_.erase({entry.last_row, written.key});
      entry.last_row = seq;
    }
    by_last_row_.emplace(seq, written.key);
  }
  while (entries_.size() > kDocumentsMax) evict(entries_.find(by_last_row_.begin()->second));
}

void UnacknowledgedWrites::evict(Entries::iterator entry) {
  by_last_row_.erase({entry->second.last_row, entry->first});
  entries_.erase(entry);
}

// A peer that has a document's latest change has the earlier ones too. An acknowledgement of an
// earlier change is ignored, because the latest one is in flight.
void UnacknowledgedWrites::acknowledge(std::uint64_t seq) {
  for (auto at = by_last_row_.lower_bound({seq, {}});
       at != by_last_row_.end() && at->first == seq;) {
    entries_.erase(at->second);
    at = by_last_row_.erase(at);
  }
}

void UnacknowledgedWrites::acknowledge_up_to(std::uint64_t seq) {
  while (!by_last_row_.empty() && by_last_row_.begin()->first <= seq)
    acknowledge(by_last_row_.begin()->first);
}

const UnacknowledgedWrites::Entry* UnacknowledgedWrites::find(std::string_view key) const {
  const auto found = entries_.find(key);
  return found == entries_.end() ? nullptr : &found->second;
}

crdt::VersionVector UnacknowledgedWrites::acknowledged_version(std::string_view key,
                                                               const crdt::VersionVector& version,
                                                               crdt::ReplicaId self) const {
  const Entry* entry = find(key);
  return entry == nullptr ? version
                          : crdt::truncate_version(version, self, entry->acknowledged_counter);
}

std::string UnacknowledgedWrites::last_started_by(std::uint64_t seq) const {
  std::string key;
  std::uint64_t latest = 0;
  for (const auto& [document, entry] : entries_) {
    if (entry.first_row > seq || entry.first_row <= latest) continue;
    latest = entry.first_row;
    key = document;
  }
  return key;
}

std::uint64_t UnacknowledgedWrites::oldest_row() const {
  std::uint64_t oldest_row = ~std::uint64_t{0};
  for (const auto& [document, entry] : entries_) oldest_row = std::min(oldest_row, entry.first_row);
  return oldest_row;
}

}  // namespace gossip
