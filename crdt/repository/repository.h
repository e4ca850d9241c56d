// The replicated data of one peer: documents, records and the replication log, in a Transaction.
//
// Repository opens the store and applies changes. Local and replicated changes take the same path,
// and each appends one LogRow in the same transaction. Code that does not write should take the
// part that it needs instead:
//
//   ReadView       reads documents, records and the log; the base class of Repository
//   CursorTable    this store's cursors into the peers' logs, and the features' cursors
//   RecoveryState  catching up after a restore, and repairing a VM snapshot rollback
//   Scrub          the background scrub
//   RepairQueue    corrupt items that wait for the peers' copies
//
// All parts share the classes in components/, which hold the state, and live as long as the
// Repository. After a failed commit or an UnreadableRow exception (crdt/document/row_source.h), the
// caller must discard the transaction and the Repository. It is not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/document.h"
#include "crdt/document/record.h"
#include "crdt/repository/cache_limits.h"
#include "crdt/repository/cursor_table.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/read_view.h"
#include "crdt/repository/recovery_state.h"
#include "crdt/repository/repair_queue.h"
#include "crdt/repository/retention_cutoff.h"
#include "crdt/repository/scrub.h"
#include "crdt/repository/stored_document.h"
#include "crdt/repository/transaction.h"

namespace crdt {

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

class Repository final : public ReadView {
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

  // `listener` gets the key of each document that changes. It must not use the store.
  void on_document_change(std::function<void(const std::string& key)> listener);

  // Sets the transaction for all calls, including those to the parts, until the next use().
  void use(Transaction& txn);
  // Loads the state. Returns an error if the newest log row is corrupt. The repository is usable
  // then, but digest() may be outdated until a scrub ends. REQUIRES use().
  [[nodiscard]] Result<void> open();
  // Starts the epoch `self`. The repository is read-only before this call.
  void begin_epoch(ReplicaId self);

  // --- Writing ---

  // Returns the version after this epoch's last write to `key`, or an empty one if it is unknown.
  // Pass it to the next Edit of that document.
  [[nodiscard]] VersionVector previous_version(const std::string& key);

  struct Outcome {
    Applied applied = Applied::kDuplicate;
    std::uint64_t seq = 0;  // The new log row, or 0 if nothing changed.
  };
  // Applies a local or replicated change. Changes nothing if the result is kGap or kTooLarge.
  // `source` becomes LogRow::source.
  [[nodiscard]] Result<Outcome> apply(const Change& change, Cursor source = {});

  struct Merged {
    bool refused = false;    // The document does not cover the fragment's `requester`.
    bool too_large = false;  // The document would exceed its size limit, and is unchanged.
    Change change;           // The delta that was applied, if any.
    std::uint64_t seq = 0;   // The new log row, or 0 if nothing changed.
  };
  // Merges a fragment from the epoch `sender`. If the fragment covers the whole document, the log
  // row's source is {sender, 0}. Does not add the document to the cache.
  [[nodiscard]] Result<Merged> merge(const std::string& key, const Fragment& fragment,
                                     ReplicaId sender = {});
  // Like merge() for an unknown document, but copies its rows without decoding them. Returns the
  // new log row, or 0 if the caller must use merge().
  [[nodiscard]] std::uint64_t import_rows(const std::string& key, const StoredDocument& stored,
                                          ReplicaId sender);

  // --- Parts ---

  [[nodiscard]] CursorTable& cursors() { return cursors_; }
  [[nodiscard]] RecoveryState& recovery() { return recovery_; }
  [[nodiscard]] const RecoveryState& recovery() const { return recovery_; }
  [[nodiscard]] Scrub& scrub() { return scrub_; }
  [[nodiscard]] const Scrub& scrub() const { return scrub_; }
  [[nodiscard]] RepairQueue& repairs() { return repairs_; }
  [[nodiscard]] const RepairQueue& repairs() const { return repairs_; }

 private:
  explicit Repository(std::unique_ptr<RepositoryState> state);

  std::unique_ptr<RepositoryState> owned_state_;  // ReadView::state_ refers to it.
  CursorTable cursors_{state_};
  RecoveryState recovery_{state_};
  Scrub scrub_{state_};
  RepairQueue repairs_{state_};
};

}  // namespace crdt
