#include "crdt/repository/components/document_store.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/store_digest.h"

namespace crdt {

const CachedDocument* DocumentStore::fully_cached(const std::string& key) {
  const CachedDocument* entry = cached(key);
  return entry != nullptr && entry->document.fully_loaded() ? entry : nullptr;
}

// A partly unloaded document cannot be evicted here, because a caller may hold a handle to it.
Error DocumentStore::report_corrupt(Transaction& txn, const std::string& key) {
  if (cached(key) != fully_cached(key)) throw UnreadableRow(key);
  return corruption_.report_document(txn, key);
}

void DocumentStore::forget_misses(const std::string& key) {
  missing_headers_.erase(key);
  unused_prefixes_.erase_prefixes_of(key);
}

Result<LoadedDocument> DocumentStore::read(Transaction& txn, const std::string& key) {
  if (corruption_.is_unreadable(key)) return report_corrupt(txn, key);
  Result<LoadedDocument> loaded = read_document(txn, key);
  if (!loaded) return report_corrupt(txn, key);
  return loaded;
}

Result<CachedDocument*> DocumentStore::load(Transaction& txn, const std::string& key) {
  CHECK(keyspace::valid_document_key(key));
  if (CachedDocument* entry = cache_.use(key)) return entry;
  Result<LoadedDocument> loaded = read(txn, key);
  if (!loaded) return loaded.error();
  return &cache_.insert(key, {std::move(loaded->document), loaded->seq, {}});
}

Result<Document> DocumentStore::copy(Transaction& txn, const std::string& key) {
  if (const CachedDocument* entry = fully_cached(key)) return entry->document;
  Result<LoadedDocument> loaded = read(txn, key);
  if (!loaded) return loaded.error();
  return std::move(loaded->document);
}

Result<Fragment> DocumentStore::fragment(Transaction& txn, const std::string& key,
                                         const VersionVector& requester) {
  if (const CachedDocument* entry = fully_cached(key)) return entry->document.fragment(requester);
  const Result<LoadedDocument> loaded = read(txn, key);
  if (!loaded) return loaded.error();
  return loaded->document.fragment(requester);
}

Result<VersionVector> DocumentStore::version(Transaction& txn, const std::string& key) {
  if (const CachedDocument* entry = cached(key)) return entry->document.version();
  if (corruption_.is_unreadable(key)) return corruption_.report_document(txn, key);
  if (missing_headers_.contains(key)) return VersionVector();
  Result<DocumentHeader> header = read_document_header(txn, key);
  if (!header) return corruption_.report_document(txn, key);
  if (header->version.empty()) missing_headers_.insert(key);
  return std::move(header->version);
}

Result<std::uint64_t> DocumentStore::last_seq(Transaction& txn, const std::string& key) {
  if (const CachedDocument* entry = cached(key)) return entry->seq;
  Result<std::uint64_t> seq = read_document_seq(txn, key);
  if (!seq) return corruption_.report_document(txn, key);
  return seq;
}

Result<LoadedDocument> DocumentStore::verify(Transaction& txn, const std::string& key) {
  Result<LoadedDocument> loaded = read_document(txn, key);
  if (const CachedDocument* entry = fully_cached(key); !loaded && entry != nullptr) {
    rewrite(txn, key, entry->document, entry->seq);
    corruption_.document_restored_from_cache(key);
    loaded = read_document(txn, key);
  }
  if (!loaded) return report_corrupt(txn, key);
  return loaded;
}

std::vector<std::string> DocumentStore::keys(Transaction& txn, std::string_view prefix,
                                             std::string_view after, std::size_t count) {
  if (count == 0 || unused_prefixes_.contains(prefix)) return {};
  Bytes from = keyspace::documents().append(prefix);
  if (!after.empty()) from = std::max(from, keyspace::document_end(after));
  std::vector<std::string> found;
  while (found.size() < count) {
    std::optional<std::string> key = first_document_key(txn, from);
    if (!key || !key->starts_with(prefix)) break;
    from = keyspace::document_end(*key);
    found.push_back(std::move(*key));
  }
  if (found.empty() && after.empty()) unused_prefixes_.insert(prefix);
  return found;
}

Result<void> DocumentStore::scan(Transaction& txn, std::string_view prefix, const Visitor& visit) {
  for (auto next = keys(txn, prefix, {}, 1); !next.empty(); next = keys(txn, prefix, next[0], 1)) {
    const std::string& key = next[0];
    if (const CachedDocument* entry = fully_cached(key)) {
      visit(key, entry->document);
    } else {
      const Result<LoadedDocument> loaded = read(txn, key);
      if (!loaded) return loaded.error();
      visit(key, loaded->document);
    }
  }
  return {};
}

std::size_t DocumentStore::list(Transaction& txn, Bytes& from, BytesView until,
                                std::size_t count_max, const VersionVisitor& visit) const {
  const Bytes end = std::min(Bytes(until), keyspace::documents_end());
  std::size_t count = 0;
  while (from < end && count < count_max) {
    const std::optional<KeyedHeader> first = first_document_header(txn, from, end);
    if (!first) {
      from = end;
      break;
    }
    from = keyspace::document_end(first->key);
    ++count;
    if (first->header && !corruption_.is_unreadable(first->key)) {
      visit(first->key, &first->header->version);
    }
  }
  return count;
}

std::optional<Touched> DocumentStore::apply(Transaction& txn, const std::string& key,
                                            CachedDocument& entry, const Delta& delta,
                                            ReplicaId self, std::uint64_t seq) {
  Document& document = entry.document;
  const bool own = delta.advance.of(self) > document.version().of(self);
  const auto before = document.empty() ? std::nullopt : std::optional(document_hash(key, document));
  Touched touched;
  if (document.apply(delta, &touched) != Applied::kApplied) return std::nullopt;
  if (!before) forget_misses(key);
  entry.seq = seq;
  if (own) entry.previous = document.version();
  digest_.update(keyspace::document_begin(key), before, document_hash(key, document));
  write_document(txn, key, document, seq, touched);
  on_change(key);
  return touched;
}

void DocumentStore::replace(Transaction& txn, const std::string& key, CachedDocument& entry,
                            Document document, std::uint64_t seq) {
  digest_.update(keyspace::document_begin(key), document_hash(key, entry.document),
                 document_hash(key, document));
  entry = {std::move(document), seq, {}, entry.handle};
  rewrite(txn, key, entry.document, seq);
}

void DocumentStore::rewrite(Transaction& txn, const std::string& key, const Document& document,
                            std::uint64_t seq) {
  forget_misses(key);
  replace_document(txn, key, document, seq);
  on_change(key);
}

bool DocumentStore::was_emptied_at(Transaction& txn, const std::string& key,
                                   std::uint64_t seq) const {
  int rows = 0;
  txn.scan(keyspace::document_begin(key), keyspace::document_end(key),
           [&](BytesView, BytesView) { return ++rows < 2; });
  if (rows != 1 || corruption_.documents().contains(key)) return false;
  const Result<DocumentHeader> header = read_document_header(txn, key);
  return header && header->seq == seq;
}

void DocumentStore::move_to_row(Transaction& txn, const std::string& key, std::uint64_t seq) {
  Result<DocumentHeader> header = read_document_header(txn, key);
  if (!header || header->seq == 0) return;  // A failed read aborts the transaction.
  header->seq = seq;
  txn.put(keyspace::document_header(key), with_checksum(encode(*header)));
  if (CachedDocument* entry = cache_.peek(key)) entry->seq = seq;
}

Result<std::optional<Bytes>> DocumentStore::export_rows(Transaction& txn, const std::string& key) {
  if (!corruption_.is_unreadable(key)) {
    Result<std::optional<Bytes>> rows = export_document(txn, key);
    if (rows) return rows;
  }
  // The caller can use fragment() instead, and the scrub will rewrite the rows.
  if (cached(key) != nullptr) return std::optional<Bytes>();
  return corruption_.report_document(txn, key);
}

bool DocumentStore::import_rows(Transaction& txn, const std::string& key,
                                const StoredDocument& stored, std::uint64_t seq) {
  if (!stored.has_local_layout() || cached(key) != nullptr ||
      corruption_.documents().contains(key) || !import_document(txn, key, stored, seq)) {
    return false;
  }
  forget_misses(key);
  on_change(key);
  digest_.update(keyspace::document_begin(key), std::nullopt,
                 document_hash(key, stored.version(), stored.leaf_sum()));
  return true;
}

}  // namespace crdt
