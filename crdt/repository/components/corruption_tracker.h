// Tracks corrupt documents, records and log rows from their detection to their repair.
//
// The state of a document is stored, so it survives a restart. Records and log rows are tracked in
// memory only, because the next scrub finds them again.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/delta.h"
#include "crdt/document/document.h"
#include "crdt/document/dot.h"
#include "crdt/repository/corruption.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class CorruptionTracker {
 public:
  // Limits the records that are requested from peers at a time. A later scrub finds the others.
  static constexpr std::size_t kRecordsMax = 1'024;

  // Loads the stored state. Until then the store is read-only, and only log rows are tracked.
  void begin_epoch(Transaction& txn, ReplicaId epoch);

  // Each starts tracking its item, unless it is tracked already, and returns the reader's error.
  Error report_document(Transaction& txn, const std::string& key);
  Error report_record(BytesView key);
  Error report_log_row(std::uint64_t seq);

  // Notes that `peer` has answered for a document. `copy` is nullptr if it sent no copy. This
  // method and the next three require documents().contains(key).
  void add_answer(Transaction& txn, const std::string& key, const Bytes& peer,
                  const Fragment* copy);
  [[nodiscard]] Document take_gathered(const std::string& key);
  // `complete` is false if no peer had all of the document. `lost_groups` are its corrupt rows.
  void document_repaired(Transaction& txn, const std::string& key, bool complete,
                         const std::vector<std::string>& lost_groups);
  void stop_tracking(Transaction& txn, const std::string& key);
  // Requires another answer from `peer`, if the document is tracked.
  void remove_answer(Transaction& txn, const std::string& key, const Bytes& peer);
  void document_restored_from_cache(const std::string& key);

  // Notes that `peer` has no intact copy. REQUIRES records().contains(key).
  void add_record_answer(const Bytes& key, const Bytes& peer) { records_.at(key).insert(peer); }
  void record_repaired(const Bytes& key);
  void record_lost(const Bytes& key);
  void log_row_repaired(std::uint64_t seq);

  [[nodiscard]] const CorruptDocuments& documents() const { return documents_; }
  [[nodiscard]] const CorruptRecords& records() const { return records_; }
  [[nodiscard]] const std::set<std::uint64_t>& log_rows() const { return log_rows_; }
  // Returns true if the document is corrupt and not yet repaired.
  [[nodiscard]] bool is_unreadable(const std::string& key) const;
  [[nodiscard]] std::size_t unreadable_documents() const;
  [[nodiscard]] const CorruptionCounts& counts() const { return counts_; }
  // Returns the messages for the operator since the last call.
  [[nodiscard]] std::vector<CorruptionMessage> take_messages() {
    return std::exchange(messages_, {});
  }

  // True if a log row was reported, or stored state was loaded, since the last scrub started.
  [[nodiscard]] bool scrub_due() const { return scrub_due_; }
  void scrub_started() { scrub_due_ = false; }

 private:
  void save(Transaction& txn, const std::string& key);

  ReplicaId epoch_;
  CorruptDocuments documents_;
  CorruptRecords records_;
  std::set<std::uint64_t> log_rows_;
  CorruptionCounts counts_;
  std::vector<CorruptionMessage> messages_;
  bool scrub_due_ = false;
};

}  // namespace crdt
