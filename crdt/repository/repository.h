// The replicated data of one peer: documents, records and the replication log, in a Transaction.
//
// Local and replicated changes take the same path, and each appends one LogRow in the same
// transaction. Repository coordinates the classes in components/, which hold the state.
//
// A value with a wrong checksum reads as an Error and is queued for repair from the peers. After a
// failed commit or an UnreadableRow exception (crdt/document/row_source.h), the owner must discard
// the transaction and the Repository. It is not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"
#include "crdt/document/document.h"
#include "crdt/document/record.h"
#include "crdt/repository/cache_limits.h"
#include "crdt/repository/corruption.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/retention_cutoff.h"
#include "crdt/repository/store_digest.h"
#include "crdt/repository/stored_document.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class ChangeLog;
class CorruptionTracker;
class DigestTracker;
class DocumentStore;
class EpochTable;
class RecordExpiry;
class RecordStore;
class Repairer;
class Scrubber;

struct DocumentDelta {
  std::string key;
  Delta delta;

  bool operator==(const DocumentDelta&) const = default;
};

// The writes of one event. A change is applied atomically and is sent in one frame.
struct Change {
  std::vector<DocumentDelta> deltas;
  std::vector<Record> records;

  bool operator==(const Change&) const = default;
};

// Returns true if every new dot in `change` belongs to `epoch`, or if it has no deltas.
[[nodiscard]] bool is_written_by(const Change& change, ReplicaId epoch);

class Repository {
 public:
  // Local changes cannot grow a document beyond this size. The remainder is reserved for concurrent
  // writes on the other side of a network partition.
  static constexpr std::size_t kOwnBytesMax = Document::kBytesMax / 4 * 3;

  // Called once for each new record key.
  using OnInsert = std::function<void(const Record&)>;
  // Returns nothing for a record that never expires. If the function is empty, none expires.
  using OriginOf = std::function<std::optional<RecordOrigin>(BytesView key, BytesView value)>;

  explicit Repository(OnInsert on_insert = {}, OriginOf origin_of = {}, CacheLimits cache = {});
  Repository(const Repository&) = delete;
  Repository& operator=(const Repository&) = delete;
  ~Repository();

  // Sets the transaction for all calls until the next use().
  void use(Transaction& txn);
  // Loads the state. Returns an error if the newest log row is corrupt. The repository is usable
  // then, but digest() may be outdated until a scrub ends. REQUIRES use().
  [[nodiscard]] Result<void> open();

  // --- Epochs ---
  // Starts the epoch `self`. The repository is read-only before this call.
  void begin_epoch(ReplicaId self);
  [[nodiscard]] ReplicaId epoch() const;
  // True if the owner must restart with a new epoch, because dots of this one could be reused.
  [[nodiscard]] bool needs_new_epoch() const;
  void request_new_epoch();
  // After a VM snapshot rollback (crdt/document/fork.h), moves this epoch's writes to the replica
  // id `new_id`: in each readable document of `common_counters`, the dots above its counter, and
  // the epoch's own records in log rows from `since` on.
  void reassign_writes(const std::map<std::string, std::uint64_t>& common_counters,
                       std::uint64_t since, ReplicaId new_id);
  // Voids this store's peer cursors and all cursors into this epoch when the next epoch begins.
  // `witness` is the peer that detected the rollback.
  void record_rollback(BytesView witness);
  // The peer that detected a rollback of the previous epoch, or empty.
  [[nodiscard]] const Bytes& witness() const;
  // The reason why this store is catching up, such as a restore, or empty. While it is set, the
  // owner must not write, sponsor or serve.
  [[nodiscard]] const std::string& catching_up() const { return catching_up_; }
  void set_catching_up(const std::string& why);

  // --- Writing ---
  struct Outcome {
    Applied applied = Applied::kDuplicate;
    std::uint64_t seq = 0;  // The new log row, or 0 if nothing changed.
  };
  // Applies a local or replicated change. Changes nothing if the result is kGap or kTooLarge.
  [[nodiscard]] Result<Outcome> apply(const Change& change, Cursor source = {});

  struct Merged {
    bool refused = false;    // The document does not cover the fragment's `requester`.
    bool too_large = false;  // The document would exceed its size limit, and is unchanged.
    Change brought;          // The delta that was applied, if any.
    std::uint64_t seq = 0;   // The new log row, or 0 if nothing changed.
  };
  // Merges a fragment from the epoch `holder`. If the fragment covers the whole document, the log
  // row's source is {holder, 0}. Does not add the document to the cache.
  [[nodiscard]] Result<Merged> merge(const std::string& key, const Fragment& fragment,
                                     ReplicaId holder = {});
  // Like merge() for an unknown document, but copies its rows without decoding them. Returns the
  // new log row, or 0 if the caller must use merge().
  [[nodiscard]] std::uint64_t adopt(const std::string& key, const StoredDocument& stored,
                                    ReplicaId holder);

  // --- Reading documents. A missing document is empty. Only document() adds to the cache. ---
  // The result is valid until the next call.
  [[nodiscard]] Result<const Document*> document(const std::string& key);
  // Earlier results of document() stay valid.
  [[nodiscard]] Result<Document> copy_of(const std::string& key);
  // Returns the version vector, and reads only one row.
  [[nodiscard]] Result<VersionVector> version(const std::string& key);
  // Returns the version after this epoch's last write to `key`, or an empty one if it is unknown.
  [[nodiscard]] VersionVector previous_version(const std::string& key);
  // Returns what a peer at the version `requester` lacks.
  [[nodiscard]] Result<Fragment> fragment(const std::string& key, const VersionVector& requester);
  // Returns the document in the format of StoredDocument, or nothing if it has no intact rows.
  [[nodiscard]] Result<std::optional<Bytes>> stored(const std::string& key);
  // Returns up to `count` document keys that start with `prefix` and sort after `after`.
  [[nodiscard]] std::vector<std::string> document_keys(std::string_view prefix,
                                                       std::string_view after, std::size_t count);
  // Visits the documents whose keys start with `prefix`, in key order, without copying cached ones.
  [[nodiscard]] Result<void> scan_documents(
      const std::function<void(const std::string& key, const Document& document)>& visit,
      std::string_view prefix = {});

  // --- Reading records ---
  [[nodiscard]] Result<std::optional<Bytes>> record(BytesView key);
  // Visits the records whose keys start with `prefix` and are not before `first`, in order, until
  // `visit` returns false. Skips corrupt records, and then returns an error.
  [[nodiscard]] Result<void> scan_records(
      BytesView prefix, const std::function<bool(BytesView key, BytesView value)>& visit,
      BytesView first = {});

  // `version` is a document's version vector, or nullptr for a record.
  using ItemVisitor = std::function<void(BytesView key, const VersionVector* version)>;
  // Reads up to `count_max` documents and records in the row range [from, until), and visits the
  // intact ones. An empty `until` is the end. Returns the next `from`, or an empty one at the end.
  [[nodiscard]] Bytes list_items(Bytes from, BytesView until, std::size_t count_max,
                                 const ItemVisitor& visit);

  // --- The log ---
  [[nodiscard]] std::uint64_t head() const;
  // Visits the rows in (after, head] in order, until `visit` returns false.
  [[nodiscard]] Result<void> scan_log(
      std::uint64_t after, const std::function<bool(std::uint64_t seq, const LogRow& row)>& visit);
  // Returns an error if the row is corrupt or was purged. REQUIRES 1 <= seq <= head().
  [[nodiscard]] Result<LogRow> log_row(std::uint64_t seq);
  // Returns the row that last changed the document, or 0 if the document is missing.
  [[nodiscard]] Result<std::uint64_t> last_touched(const std::string& key);

  // --- Cursors ---
  // Returns how much of a peer's cursor into this log is valid: nothing for an unknown epoch, and
  // no more than the last row of a known one.
  [[nodiscard]] std::uint64_t usable(const Cursor& cursor);
  // Returns true if a peer's cursor covers rows of an earlier epoch that this store no longer has.
  [[nodiscard]] bool lost(const Cursor& cursor);
  // This store's position in each peer's log.
  [[nodiscard]] Cursor cursor(BytesView peer);
  [[nodiscard]] std::map<Bytes, Cursor> cursors();
  void set_cursor(BytesView peer, const Cursor& cursor);
  // Stores `basis`, which identifies the rules for validating peers' changes. If it has changed,
  // erases the peer cursors, so that rejected changes are offered again, and returns true.
  bool set_validation_basis(BytesView basis);
  // A local reader's saved position in this log. Returns nothing if it is absent or corrupt.
  [[nodiscard]] std::optional<std::uint64_t> feature_cursor(std::string_view feature);
  void set_feature_cursor(std::string_view feature, std::uint64_t seq);

  // --- The digest ---
  static constexpr std::size_t kParts = kDigestParts;
  using Parts = DigestParts;
  [[nodiscard]] static std::size_t part_of(BytesView key) { return digest_part_of(key); }
  [[nodiscard]] static std::uint64_t digest_of(const std::string& key, const Document& document) {
    return document_hash(key, document);
  }
  [[nodiscard]] static std::uint64_t digest_of(BytesView key, BytesView value) {
    return record_hash(key, value);
  }
  [[nodiscard]] const StoreDigest& digest() const;
  // False after corruption or a new retention cutoff, until the repair and a scrub have ended.
  [[nodiscard]] bool digest_known() const;
  // True if a scrub has read the whole store without finding corruption, and none is due.
  [[nodiscard]] bool counted() const;
  // REQUIRES counted().
  [[nodiscard]] const Parts& parts() const;

  // --- Retention ---
  // The cutoff in the document kCutoffKey. Older records are rejected and treated as absent.
  [[nodiscard]] const RetentionCutoff& cutoff() const;
  // The time of the oldest record that can expire. Nothing if there is none, or before a scrub.
  [[nodiscard]] std::optional<WallTime> oldest_record() const;
  // The number of expired records that this instance has erased.
  [[nodiscard]] std::uint64_t purged_records() const;

  // --- The scrub (components/scrubber.h) ---
  using Item = DigestItem;
  using OnItem = DigestItemVisitor;
  // Scrubs about `rows_max` more rows, and calls `on_item` for each intact document and record.
  // Returns true at the end of the store; the next call starts another pass.
  [[nodiscard]] bool scrub(std::size_t rows_max, const OnItem& on_item = {});
  // Makes the next scrub() start at the first row.
  void restart_scrub();
  // True if a pass should start now, because the digest may be wrong or a log row is corrupt.
  [[nodiscard]] bool scrub_due() const;

  // --- Repair (components/repairer.h). `peers` is the set of all other members. ---
  using DamageCounts = CorruptionCounts;
  // A corrupt document stays listed until it is repaired and every peer has answered.
  [[nodiscard]] const CorruptDocuments& corrupt_documents() const;
  [[nodiscard]] const CorruptRecords& corrupt_records() const;
  [[nodiscard]] const DamageCounts& corruption_counts() const;
  // The number of corrupt documents that are not yet repaired.
  [[nodiscard]] std::size_t unreadable() const;
  // Returns the messages for the operator since the last call.
  [[nodiscard]] std::vector<std::string> take_messages();
  // Handles the answer of `peer` for a corrupt document. `fragment` is its whole copy, or nullptr
  // if it has none. If the document is already repaired, the caller must have merged the fragment.
  [[nodiscard]] Result<void> repair_document(const std::string& key, const Bytes& peer,
                                             const std::set<Bytes>& peers,
                                             const Fragment* fragment);
  // Notes that a change from `peer` to a corrupt document was skipped, so it must be asked again.
  void ask_again(const std::string& key, const Bytes& peer);
  // Notes that `peer` has no intact copy of a corrupt record. Erases the record if no peer has one.
  void note_missing_record(const Bytes& key, const Bytes& peer, const std::set<Bytes>& peers);
  // Finishes the repairs that were waiting only for peers that have left.
  void reconsider_repairs(const std::set<Bytes>& peers);

 private:
  std::uint64_t append(LogRow row);

  Transaction* txn_ = nullptr;
  std::string catching_up_;
  // Each component refers only to earlier ones.
  std::unique_ptr<CorruptionTracker> corruption_;
  std::unique_ptr<DigestTracker> digest_;
  std::unique_ptr<RecordExpiry> expiry_;
  std::unique_ptr<EpochTable> epochs_;
  std::unique_ptr<ChangeLog> log_;
  std::unique_ptr<DocumentStore> documents_;
  std::unique_ptr<RecordStore> records_;
  std::unique_ptr<Repairer> repairer_;
  std::unique_ptr<Scrubber> scrubber_;
};

}  // namespace crdt
