// Read access to the documents, records and replication log of a Repository.
//
// No method changes replicated data. Most are not const, because a read can fill the cache or find
// corruption. A corrupt item reads as an Error and is queued for repair from the peers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "crdt/document/document.h"
#include "crdt/document/document_handle.h"
#include "crdt/repository/log_row.h"
#include "crdt/repository/retention_cutoff.h"

namespace crdt {

struct RepositoryState;

class ReadView {
 public:
  ReadView(const ReadView&) = delete;
  ReadView& operator=(const ReadView&) = delete;

  // --- Documents. A missing document is empty. Only document() adds to the cache. ---

  [[nodiscard]] Result<DocumentHandle> document(const std::string& key);
  [[nodiscard]] Result<Document> copy_of(const std::string& key);
  // Returns the document if it is in the cache, or nullptr. It evicts nothing.
  [[nodiscard]] const Document* peek(const std::string& key);
  // Returns the version vector, and reads only one row.
  [[nodiscard]] Result<VersionVector> version(const std::string& key);
  // Returns what a peer at the version `requester` lacks.
  [[nodiscard]] Result<Fragment> fragment(const std::string& key, const VersionVector& requester);
  // Returns the document in the format of StoredDocument, or nothing if it has no intact rows.
  [[nodiscard]] Result<std::optional<Bytes>> export_rows(const std::string& key);
  // Returns up to `count` document keys that start with `prefix` and sort after `after`.
  [[nodiscard]] std::vector<std::string> document_keys(std::string_view prefix,
                                                       std::string_view after, std::size_t count);
  // Visits the documents whose keys start with `prefix`, in key order, without copying cached ones.
  [[nodiscard]] Result<void> scan_documents(
      const std::function<void(const std::string& key, const Document& document)>& visit,
      std::string_view prefix = {});

  // --- Records. Those that are older than cutoff() are absent. ---

  [[nodiscard]] Result<std::optional<Bytes>> record(BytesView key);
  // Visits the records whose keys start with `prefix` and are not before `first`, in order, until
  // `visit` returns false. Skips corrupt records, and then returns an error.
  [[nodiscard]] Result<void> scan_records(
      BytesView prefix, const std::function<bool(BytesView key, BytesView value)>& visit,
      BytesView first = {});
  [[nodiscard]] const RetentionCutoff& cutoff() const;

  // --- The whole store ---

  // `version` is a document's version vector, or nullptr for a record.
  using ItemVisitor = std::function<void(BytesView key, const VersionVector* version)>;
  // Reads up to `count_max` documents and records in the row range [from, until), and visits the
  // intact ones. An empty `until` is the end. Returns the next `from`, or an empty one at the end.
  [[nodiscard]] Bytes list_items(Bytes from, BytesView until, std::size_t count_max,
                                 const ItemVisitor& visit);
  [[nodiscard]] const StoreDigest& digest() const;
  // False after corruption or a new retention cutoff, until the repair and a scrub have ended.
  [[nodiscard]] bool digest_known() const;

  // --- The log ---

  // The epoch that is writing the log, or zero before Repository::begin_epoch().
  [[nodiscard]] ReplicaId epoch() const;
  // The sequence number of the newest row, or 0 if the log is empty.
  [[nodiscard]] std::uint64_t head() const;
  // Visits the rows in (after, head] in order, until `visit` returns false.
  [[nodiscard]] Result<void> scan_log(
      std::uint64_t after, const std::function<bool(std::uint64_t seq, const LogRow& row)>& visit);
  // Returns an error if the row is corrupt or was purged. REQUIRES 1 <= seq <= head().
  [[nodiscard]] Result<LogRow> log_row(std::uint64_t seq);
  // Returns the row that last changed the document, or 0 if the document is missing.
  [[nodiscard]] Result<std::uint64_t> last_touched(const std::string& key);
  // Returns how much of a reader's cursor into this log is valid: nothing for an unknown epoch, and
  // no more than the last row of a known one.
  [[nodiscard]] std::uint64_t usable(const Cursor& cursor);

 private:
  friend class Repository;

  explicit ReadView(RepositoryState& state) : state_(state) {}
  ~ReadView() = default;

  RepositoryState& state_;
};

}  // namespace crdt
