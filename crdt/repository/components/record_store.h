// Reads and writes records, and keeps the digest in step. Expired records are treated as absent.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/record.h"
#include "crdt/repository/components/corruption_tracker.h"
#include "crdt/repository/components/digest_tracker.h"
#include "crdt/repository/components/record_expiry.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class RecordStore {
 public:
  using OnInsert = std::function<void(const Record&)>;
  // Returns false to end the scan, and must not write.
  using Visitor = std::function<bool(BytesView key, BytesView value)>;

  // `on_insert` may be empty. It is called once for each new key.
  RecordStore(CorruptionTracker& corruption, DigestTracker& digest, RecordExpiry& expiry,
              OnInsert on_insert)
      : corruption_(corruption),
        digest_(digest),
        expiry_(expiry),
        on_insert_(std::move(on_insert)) {}

  // Returns true if the record was written: its key is new, or the old value is smaller or corrupt.
  bool insert(Transaction& txn, const Record& record);
  // Moves a record to an unused key. Returns false if the record is absent or corrupt.
  bool rename(Transaction& txn, const Bytes& key, const Bytes& new_key);

  [[nodiscard]] Result<std::optional<Bytes>> get(Transaction& txn, BytesView key);
  // Visits the records whose keys start with `prefix` and are not before `first`, in order. Skips
  // corrupt records, and then returns an error.
  [[nodiscard]] Result<void> scan(Transaction& txn, BytesView prefix, BytesView first,
                                  const Visitor& visit);
  // Reads up to `count_max` rows in [from, until) and visits the keys of the intact records.
  // Returns the next row key, or an empty one at the end.
  [[nodiscard]] Bytes list(Transaction& txn, BytesView from, BytesView until, std::size_t count_max,
                           const std::function<void(BytesView key)>& visit) const;

 private:
  CorruptionTracker& corruption_;
  DigestTracker& digest_;
  RecordExpiry& expiry_;
  OnInsert on_insert_;
};

}  // namespace crdt
