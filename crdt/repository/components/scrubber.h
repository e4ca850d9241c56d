// The background scrub: reads all documents, log rows and records, a few rows at a time.
//
// A pass reports corruption, recounts the digest, rebuilds corrupt log rows, and purges expired
// records and stale log rows. Writes may happen between its steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "crdt/base/bytes.h"
#include "crdt/repository/components/change_log.h"
#include "crdt/repository/components/corruption_tracker.h"
#include "crdt/repository/components/digest_tracker.h"
#include "crdt/repository/components/document_store.h"
#include "crdt/repository/components/log_rebuilder.h"
#include "crdt/repository/components/record_expiry.h"
#include "crdt/repository/store_digest.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class Scrubber {
 public:
  Scrubber(CorruptionTracker& corruption, DigestTracker& digest, RecordExpiry& expiry,
           ChangeLog& log, DocumentStore& documents)
      : corruption_(corruption),
        digest_(digest),
        expiry_(expiry),
        log_(log),
        documents_(documents) {}

  // Reads `rows_max` rows, or more to finish a document. Calls `visit`, which may be empty and must
  // not write, for each intact item. Returns true if the pass ended; the next call starts another.
  [[nodiscard]] bool step(Transaction& txn, std::size_t rows_max, const DigestItemVisitor& visit);
  // Abandons the current pass.
  void restart();
  // True if a pass should start now instead of at its regular time.
  [[nodiscard]] bool due() const {
    return due_ || corruption_.scrub_due() || digest_.recount_due();
  }

 private:
  struct Pass {
    Bytes next_row;
    LogRebuilder rebuilder;
  };

  Pass& current_pass();
  // Both return the number of rows read.
  std::size_t read_documents(Transaction& txn, Pass& pass, std::size_t rows_max,
                             const DigestItemVisitor& visit);
  std::size_t read_log_and_records(Transaction& txn, Pass& pass, std::size_t rows_max,
                                   const DigestItemVisitor& visit);
  void count(const DigestItem& item, const DigestItemVisitor& visit);
  void finish(Transaction& txn, const Pass& pass);

  CorruptionTracker& corruption_;
  DigestTracker& digest_;
  RecordExpiry& expiry_;
  ChangeLog& log_;
  DocumentStore& documents_;
  std::optional<Pass> pass_;
  bool due_ = false;  // The last pass left corrupt log rows.
};

}  // namespace crdt
