// The components of one Repository and its current transaction, shared by its interfaces.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "crdt/repository/cache_limits.h"
#include "crdt/repository/components/change_log.h"
#include "crdt/repository/components/corruption_tracker.h"
#include "crdt/repository/components/digest_tracker.h"
#include "crdt/repository/components/document_store.h"
#include "crdt/repository/components/epoch_table.h"
#include "crdt/repository/components/record_expiry.h"
#include "crdt/repository/components/record_store.h"
#include "crdt/repository/components/repairer.h"
#include "crdt/repository/components/scrubber.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/transaction.h"

namespace crdt {

struct RepositoryState {
  RepositoryState(RecordStore::OnInsert on_insert, RecordExpiry::OriginOf origin_of,
                  CacheLimits cache)
      : expiry(std::move(origin_of)),
        documents(corruption, digest, cache),
        records(corruption, digest, expiry, std::move(on_insert)) {}
  RepositoryState(const RepositoryState&) = delete;
  RepositoryState& operator=(const RepositoryState&) = delete;

  // Appends `row` to the log with the current digest, and returns its sequence number.
  std::uint64_t append(LogRow row) {
    row.digest = digest.digest();
    return log.append(*txn, std::move(row));
  }

  Transaction* txn = nullptr;
  std::string catching_up;  // See RecoveryState::catching_up().

  // Each component refers only to earlier ones.
  CorruptionTracker corruption;
  DigestTracker digest;
  RecordExpiry expiry;
  EpochTable epochs;
  ChangeLog log{corruption};
  DocumentStore documents;
  RecordStore records;
  Repairer repairer{corruption, digest, expiry, log, epochs, documents};
  Scrubber scrubber{corruption, digest, expiry, log, documents};
};

}  // namespace crdt
