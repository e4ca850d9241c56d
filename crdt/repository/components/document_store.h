// Reads and writes documents through the cache, and keeps the digest in step.
//
// A missing document reads as an empty one. A corrupt document is reported and reads as an error.
// If the corrupt document is cached and partly unloaded, the read throws UnreadableRow instead.
// Only load() adds to the cache. A parameter `seq` is the log row that will record the write.
//
// Each command also asks for documents that seldom exist, such as its channel's next incident. The
// store remembers such misses until a write ends them, so no other class may write document rows.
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
#include "crdt/document/delta.h"
#include "crdt/document/document.h"
#include "crdt/repository/components/corruption_tracker.h"
#include "crdt/repository/components/digest_tracker.h"
#include "crdt/repository/components/document_cache.h"
#include "crdt/repository/components/key_memo.h"
#include "crdt/repository/document_rows.h"
#include "crdt/repository/stored_document.h"
#include "crdt/repository/transaction.h"

namespace crdt {

class DocumentStore {
 public:
  using Visitor = std::function<void(const std::string& key, const Document& document)>;
  using VersionVisitor = std::function<void(BytesView key, const VersionVector* version)>;

  DocumentStore(CorruptionTracker& corruption, DigestTracker& digest, CacheLimits limits)
      : corruption_(corruption), digest_(digest), cache_(limits) {}

  // Sets the transaction from which cached documents read the rows that they have unloaded.
  void read_from(Transaction& txn) { cache_.read_from(txn); }

  // The result is valid until the next load().
  [[nodiscard]] Result<CachedDocument*> load(Transaction& txn, const std::string& key);
  // Returns nullptr if the document is not cached.
  [[nodiscard]] const CachedDocument* cached(const std::string& key) { return cache_.peek(key); }
  // REQUIRES cached(key).
  void evict(const std::string& key) { cache_.erase(key); }

  [[nodiscard]] Result<Document> copy(Transaction& txn, const std::string& key);
  [[nodiscard]] Result<Fragment> fragment(Transaction& txn, const std::string& key,
                                          const VersionVector& requester);
  // These two read only the header.
  [[nodiscard]] Result<VersionVector> version(Transaction& txn, const std::string& key);
  [[nodiscard]] Result<std::uint64_t> last_seq(Transaction& txn, const std::string& key);
  // Reads the rows even if the document is cached. Rewrites corrupt rows from a cached copy.
  [[nodiscard]] Result<LoadedDocument> verify(Transaction& txn, const std::string& key);

  // Returns up to `count` keys that start with `prefix` and sort after `after`.
  [[nodiscard]] std::vector<std::string> keys(Transaction& txn, std::string_view prefix,
                                              std::string_view after, std::size_t count);
  // Visits all documents in key order. Stops with an error at a corrupt one.
  [[nodiscard]] Result<void> scan(Transaction& txn, std::string_view prefix, const Visitor& visit);
  // Reads the headers of up to `count_max` documents in the row range [from, until) and visits the
  // intact ones. Advances `from`, and returns the number read.
  std::size_t list(Transaction& txn, Bytes& from, BytesView until, std::size_t count_max,
                   const VersionVisitor& visit) const;

  // In these two, `entry` is the result of load(key).
  // Returns nothing if the delta changed nothing. `self` is the current epoch.
  std::optional<Touched> apply(Transaction& txn, const std::string& key, CachedDocument& entry,
                               const Delta& delta, ReplicaId self, std::uint64_t seq);
  void replace(Transaction& txn, const std::string& key, CachedDocument& entry, Document document,
               std::uint64_t seq);

  // Replaces the rows of a document, and leaves the cache and the digest to the caller.
  void rewrite(Transaction& txn, const std::string& key, const Document& document,
               std::uint64_t seq);

  // Whether row `seq` was the last to change the document, and has left nothing but its version.
  [[nodiscard]] bool was_emptied_at(Transaction& txn, const std::string& key,
                                    std::uint64_t seq) const;
  // Makes `seq` the last row of such a document.
  void move_to_row(Transaction& txn, const std::string& key, std::uint64_t seq);

  // Returns the rows in the format of StoredDocument. Returns nothing if the document is missing,
  // or if only its cached copy is intact.
  [[nodiscard]] Result<std::optional<Bytes>> export_rows(Transaction& txn, const std::string& key);
  // Returns false if `stored` must be merged instead: the key is known, or the layout differs.
  [[nodiscard]] bool import_rows(Transaction& txn, const std::string& key,
                                 const StoredDocument& stored, std::uint64_t seq);

  // Returns nullptr unless the document is cached and fully loaded.
  const CachedDocument* fully_cached(const std::string& key);

  // See Repository::on_document_change().
  std::function<void(const std::string& key)> on_change = [](const std::string&) {};

 private:
  Result<LoadedDocument> read(Transaction& txn, const std::string& key);
  Error report_corrupt(Transaction& txn, const std::string& key);
  // Call when the document may have been missing before a write.
  void forget_misses(const std::string& key);

  CorruptionTracker& corruption_;
  DigestTracker& digest_;
  DocumentCache cache_;
  KeyMemo missing_headers_;
  KeyMemo unused_prefixes_;  // No document's key starts with one of these.
};

}  // namespace crdt
