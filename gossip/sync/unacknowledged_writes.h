// Unshared: what this process wrote and no peer has said to hold.
//
// A machine whose memory is put back while it runs goes on under the id it had, and mints dots that
// it minted before. Nothing inside tells it so; but its links are gone, so that all it wrote since
// is in here. Where a peer holds dots of what is in here, one of two things is true: an
// acknowledgement was lost, or there are two histories (crdt/document/fork.h).
//
// Shape    by document, from the first event on that no peer is known to have.
// Size     kDocumentsMax; then the one that was left alone for the longest time is forgotten.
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
  // What a peer that is alone for a day writes in a large workspace: 1 MB.
  static constexpr std::size_t kDocumentsMax = 8'192;

  struct Entry {
    std::uint64_t acknowledged_counter =
        0;  // The last counter of this run in the document that peers may know,
    std::uint64_t first_counter = 0;  // and that of the first event after it,
    std::uint64_t first_row = 0;      // the row of that event,
    std::uint64_t last_row = 0;       // and of the newest.
  };
  using Entries = std::map<std::string, Entry, std::less<>>;

  // `change` of `self` was logged as row `seq`.
  void record_write(std::uint64_t seq, const crdt::Change& change, crdt::ReplicaId self);
  // A peer holds what row `seq` changed, or all that rows up to `seq` did.
  void acknowledge(std::uint64_t seq);
  void acknowledge_up_to(std::uint64_t seq);

  [[nodiscard]] const Entries& entries() const { return entries_; }
  [[nodiscard]] const Entry* find(std::string_view key) const;
  // `version`, of document `key`, without what `self` wrote there and nobody is known to have.
  [[nodiscard]] crdt::VersionVector acknowledged_version(std::string_view key,
                                                         const crdt::VersionVector& version,
                                                         crdt::ReplicaId self) const;
  // Of those that begin in a row up to `seq`, the one that begins last; empty where there is none.
  [[nodiscard]] std::string last_started_by(std::uint64_t seq) const;
  // The first row of all; beyond any where there is none.
  [[nodiscard]] std::uint64_t oldest_row() const;

 private:
  void evict(Entries::iterator entry);

  Entries entries_;
  std::set<std::pair<std::uint64_t, std::string>> by_last_row_;  // The newest row of each.
};

}  // namespace gossip
