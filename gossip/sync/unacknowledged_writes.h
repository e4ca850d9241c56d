// Tracks the writes of this epoch that no peer has acknowledged, by document.
//
// After a VM snapshot rollback, a process keeps its replica id and reuses dots. It cannot detect
// this locally. Its links have broken, however, so all its writes since the rollback are tracked
// here. If a peer has dots of those writes, either an acknowledgement was lost or there are two
// histories (crdt/document/fork.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "crdt/document/dot.h"
#include "crdt/document/version_vector.h"
#include "crdt/repository/repository.h"

namespace gossip {

class UnacknowledgedWrites {
 public:
  // About 1 MB, enough for a day of isolation in a large workspace. Beyond this, the least recently
  // written document is evicted.
  static constexpr std::size_t kDocumentsMax = 8'192;

  struct Entry {
    std::uint64_t acknowledged_counter =
        0;  // This epoch's last counter in the document that peers may know.
    std::uint64_t first_counter = 0;  // The counter after the first unacknowledged change.
    std::uint64_t first_row = 0;      // The log row of the first unacknowledged change.
    std::uint64_t last_row = 0;       // The log row of the latest change.
  };
  using Entries = std::map<std::string, Entry, std::less<>>;

  // Records that epoch `self` made `change`, logged as row `seq`.
  void record_write(std::uint64_t seq, const crdt::Change& change, crdt::ReplicaId self);
  // Record that a peer has the change of row `seq`, or of all rows up to `seq`.
  void acknowledge(std::uint64_t seq);
  void acknowledge_up_to(std::uint64_t seq);

  [[nodiscard]] const Entries& entries() const { return entries_; }
  [[nodiscard]] const Entry* find(std::string_view key) const;
  // Returns `version` of document `key` without the unacknowledged writes of epoch `self`.
  [[nodiscard]] crdt::VersionVector acknowledged_version(std::string_view key,
                                                         const crdt::VersionVector& version,
                                                         crdt::ReplicaId self) const;
  // Returns the key of the document with the greatest first_row that is at most `seq`, or "".
  [[nodiscard]] std::string last_started_by(std::uint64_t seq) const;
  // Returns the smallest first_row, or the maximum integer if there are no entries.
  [[nodiscard]] std::uint64_t oldest_row() const;

 private:
  void evict(Entries::iterator entry);

  Entries entries_;
  // Each document's last_row and key.
  std::set<std::pair<std::uint64_t, std::string>> by_last_row_;
};

}  // namespace gossip
