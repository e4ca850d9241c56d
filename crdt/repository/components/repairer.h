// Repairs corrupt documents from the peers' copies, and gives up records that no peer has.
//
// 1. A document is rebuilt from the copies, never from its own version vector, which may cover
//    lost leaves.
// 2. If the copies do not cover the known version, the uncovered dots are dropped, so that a peer
//    that still has them can send them. Intact leaves among them are written again with new dots.
// 3. Dropped dots must not be reused. If any may belong to the current epoch, the repair waits for
//    the next epoch.
#pragma once

#include <set>
#include <string>

#include "crdt/base/bytes.h"
#include "crdt/document/delta.h"
#include "crdt/repository/components/change_log.h"
#include "crdt/repository/components/corruption_tracker.h"
#include "crdt/repository/components/digest_tracker.h"
#include "crdt/repository/components/document_store.h"
#include "crdt/repository/components/epoch_table.h"
#include "crdt/repository/components/record_expiry.h"
#include "crdt/repository/transaction.h"

namespace crdt {

// In every method, `peers` is the set of all other members.
class Repairer {
 public:
  Repairer(CorruptionTracker& corruption, DigestTracker& digest, RecordExpiry& expiry,
           ChangeLog& log, EpochTable& epochs, DocumentStore& documents)
      : corruption_(corruption),
        digest_(digest),
        expiry_(expiry),
        log_(log),
        epochs_(epochs),
        documents_(documents) {}

  // Handles the answer of `peer` for a document. `copy` is nullptr if it has no intact copy.
  void receive_document(Transaction& txn, const std::string& key, const Bytes& peer,
                        const std::set<Bytes>& peers, const Fragment* copy);
  // Handles the answer of `peer` that it has no intact copy of a record.
  void receive_record_miss(Transaction& txn, const Bytes& key, const Bytes& peer,
                           const std::set<Bytes>& peers);
  // Finishes the repairs that were waiting only for peers that have left.
  void reconsider(Transaction& txn, const std::set<Bytes>& peers);

 private:
  void advance_document(Transaction& txn, const std::string& key, const std::set<Bytes>& peers);
  void rebuild_document(Transaction& txn, const std::string& key, bool complete);
  void give_up_record(Transaction& txn, const Bytes& key);

  CorruptionTracker& corruption_;
  DigestTracker& digest_;
  RecordExpiry& expiry_;
  ChangeLog& log_;
  EpochTable& epochs_;
  DocumentStore& documents_;
};

}  // namespace crdt
