// A bounded cache of documents, in two segments.
//
// The recent segment holds documents in order of use. When it is full, its oldest document leaves.
// If that document has entities and has changed since it was read, it is unloaded
// (crdt/document/document.h) and moves to the second segment. A command on such a document reads
// only the rows of the entities that it names, so its cost does not depend on the size of the
// document. Background work that reads old documents fills only the recent segment.
//
// Only use() and insert() unload or evict, and they spare the two most recently used documents.
// A document with a handle outside the cache stays as it is.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/lookup_table.h"
#include "crdt/document/document.h"
#include "crdt/document/document_handle.h"
#include "crdt/document/row_source.h"
#include "crdt/document/version_vector.h"
#include "crdt/repository/cache_limits.h"
#include "crdt/repository/transaction.h"

namespace crdt {

struct CachedDocument {
  Document document;
  std::uint64_t seq = 0;    // The log row that last changed the document.
  VersionVector previous;   // The version after this epoch's last write; empty if unknown.
  DocumentHandle handle{};  // Set by the cache. It does not own the document.
  // The replicas whose latest change no other change has seen. Absent if any of them may be one.
  std::optional<std::vector<ReplicaId>> heads{};
};

class DocumentCache {
 public:
  explicit DocumentCache(CacheLimits limits) : limits_(limits) {}
  DocumentCache(const DocumentCache&) = delete;
  DocumentCache& operator=(const DocumentCache&) = delete;

  // Sets the transaction from which unloaded documents read their rows.
  void read_from(Transaction& txn) { txn_ = &txn; }

  // Both return nullptr on a miss. use() also makes the document the most recently used one.
  [[nodiscard]] CachedDocument* peek(const std::string& key);
  [[nodiscard]] CachedDocument* use(const std::string& key);
  // Requires that `entry` matches the stored rows and that `key` is not cached.
  CachedDocument& insert(const std::string& key, CachedDocument entry);
  // Requires that `key` is cached.
  void erase(const std::string& key);

  // Changes to the most recently used document count once another document is used.
  [[nodiscard]] std::size_t recent_bytes() const { return recent_.bytes; }
  [[nodiscard]] std::size_t unloaded_bytes() const { return unloaded_.bytes; }

 private:
  struct Segment;

  struct Slot final : RowSource {
    Slot(const DocumentCache& cache, std::string key, CachedDocument entry)
        : cache(cache), key(std::move(key)), entry(std::move(entry)) {}

    std::string_view document_key() const override { return key; }
    std::vector<Leaf> read_group(std::string_view name) override;
    std::vector<IdempotencyMarker> read_markers() override;

    const DocumentCache& cache;
    const std::string key;
    CachedDocument entry;
    const std::uint64_t seq_when_read = entry.seq;
    Segment* segment = nullptr;
    std::size_t bytes = 0;  // What `segment` counts for this slot.
    bool admitted = false;  // It has been in the unloaded segment.
  };
  using Position = std::list<Slot>::iterator;

  struct Segment {
    std::list<Slot> slots;  // The oldest is first.
    std::size_t bytes = 0;
  };

  [[nodiscard]] bool is_newest(const std::string& key) const;
  static void measure(Slot& slot);
  static void move_to_end(Position slot, Segment& to);
  void remove(Position slot);
  void trim();
  [[nodiscard]] bool admits(const Slot& slot);

  CacheLimits limits_;
  Transaction* txn_ = nullptr;
  Segment recent_;
  Segment unloaded_;
  LookupTable<std::string_view, Position> index_;  // The views are of the slots.
  std::uint64_t candidates_ = 0;  // Documents that found the unloaded segment full.
};

}  // namespace crdt
