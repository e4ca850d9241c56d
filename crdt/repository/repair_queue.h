// The corrupt documents and records of a Repository. The caller requests them from the other peers,
// and passes their answers back. components/repairer.h has the rules of the repair.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/document/delta.h"
#include "crdt/repository/corruption.h"

namespace crdt {

struct RepositoryState;

// Peers are identified by their public keys. In every method, `peers` is all other members.
class RepairQueue {
 public:
  explicit RepairQueue(RepositoryState& state) : state_(state) {}
  RepairQueue(const RepairQueue&) = delete;
  RepairQueue& operator=(const RepairQueue&) = delete;

  // A corrupt document stays listed until it is repaired and every peer has answered.
  [[nodiscard]] const CorruptDocuments& documents() const;
  [[nodiscard]] const CorruptRecords& records() const;
  [[nodiscard]] const CorruptionCounts& counts() const;
  // The number of corrupt documents that are not yet repaired.
  [[nodiscard]] std::size_t unreadable_documents() const;
  // Returns the messages for the operator since the last call.
  [[nodiscard]] std::vector<CorruptionMessage> take_messages();

  // Handles the answer of `peer` for a corrupt document. `copy` is its whole copy, or nullptr if it
  // has none. If the document is already repaired, the caller must have merged the copy.
  void receive_document(const std::string& key, const Bytes& peer, const std::set<Bytes>& peers,
                        const Fragment* copy);
  // Notes that a change from `peer` to a corrupt document was skipped, so it must be asked again.
  void ask_again(const std::string& key, const Bytes& peer);
  // Notes that `peer` has no intact copy of a corrupt record. Erases the record if no peer has one.
  void receive_record_miss(const Bytes& key, const Bytes& peer, const std::set<Bytes>& peers);
  // Finishes the repairs that were waiting only for peers that have left.
  void reconsider(const std::set<Bytes>& peers);

 private:
  RepositoryState& state_;
};

}  // namespace crdt
