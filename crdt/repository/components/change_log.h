// The replication log: one LogRow for each change, with the newest rows cached in memory.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/repository/components/corruption_tracker.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class ChangeLog {
 public:
  // Returns false to end the scan.
  using Visitor = std::function<bool(std::uint64_t seq, const LogRow& row)>;

  // Corrupt rows are reported to `corruption`.
  explicit ChangeLog(CorruptionTracker& corruption) : corruption_(corruption) {}

  // Finds the end of the log. Returns the digest in the newest readable row.
  [[nodiscard]] StoreDigest open(Transaction& txn);

  // The sequence number of the newest row, or 0 if the log is empty.
  [[nodiscard]] std::uint64_t head() const { return head_; }

  // Returns the new head.
  std::uint64_t append(Transaction& txn, LogRow row);
  // REQUIRES 1 <= seq <= head().
  void overwrite(Transaction& txn, std::uint64_t seq, const LogRow& row);

  // Returns an error if the row is corrupt or was purged.
  [[nodiscard]] Result<LogRow> read(Transaction& txn, std::uint64_t seq);
  // Visits the rows in (after, head] in order. Stops with an error at a corrupt row.
  [[nodiscard]] Result<void> scan(Transaction& txn, std::uint64_t after, const Visitor& visit);
  // Verifies and decodes the stored value of row `seq`.
  [[nodiscard]] Result<LogRow> decode(std::uint64_t seq, BytesView raw);

 private:
  CorruptionTracker& corruption_;
  std::uint64_t head_ = 0;
  std::deque<LogRow> tail_;  // Consecutive rows that end at head_. Every peer reads them soon.
};

}  // namespace crdt
