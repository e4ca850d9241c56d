#include "crdt/repository/read_view.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "crdt/repository/components/repository_state.h"
#include "crdt/repository/keyspace.h"

namespace crdt {

Result<DocumentHandle> ReadView::document(const std::string& key) {
  const Result<CachedDocument*> entry = state_.documents.load(*state_.txn, key);
  if (!entry) return entry.error();
  return (*entry)->handle;
}

Result<Document> ReadView::copy_of(const std::string& key) {
  return state_.documents.copy(*state_.txn, key);
}

const Document* ReadView::peek(const std::string& key) {
  const CachedDocument* entry = injected(Bug::kEveryChangeIsReread)
                                    ? state_.documents.fully_cached(key)
                                    : state_.documents.cached(key);
  return entry == nullptr ? nullptr : &entry->document;
}

Result<VersionVector> ReadView::version(const std::string& key) {
  return state_.documents.version(*state_.txn, key);
}

Result<Fragment> ReadView::fragment(const std::string& key, const VersionVector& requester) {
  return state_.documents.fragment(*state_.txn, key, requester);
}

Result<std::optional<Bytes>> ReadView::export_rows(const std::string& key) {
  return state_.documents.export_rows(*state_.txn, key);
}

std::vector<std::string> ReadView::document_keys(std::string_view prefix, std::string_view after,
                                                 std::size_t count) {
  return state_.documents.keys(*state_.txn, prefix, after, count);
}

Result<void> ReadView::scan_documents(const DocumentStore::Visitor& visit,
                                      std::string_view prefix) {
  return state_.documents.scan(*state_.txn, prefix, visit);
}

Result<std::optional<Bytes>> ReadView::record(BytesView key) {
  return state_.records.get(*state_.txn, key);
}

Result<void> ReadView::scan_records(BytesView prefix, const RecordStore::Visitor& visit,
                                    BytesView first) {
  return state_.records.scan(*state_.txn, prefix, first, visit);
}

const RetentionCutoff& ReadView::cutoff() const { return state_.expiry.cutoff(); }

Bytes ReadView::list_items(Bytes from, BytesView until, std::size_t count_max,
                           const ItemVisitor& visit) {
  const Bytes end = until.empty() ? keyspace::records_end() : Bytes(until);
  from = std::max(from, keyspace::documents());
  const std::size_t count = state_.documents.list(*state_.txn, from, end, count_max, visit);
  if (from < keyspace::documents_end()) return from < end ? from : Bytes();
  from = std::max(from, keyspace::records());
  if (from >= end) return {};
  return state_.records.list(*state_.txn, from, end, count_max - count,
                             [&](BytesView key) { visit(key, nullptr); });
}

const StoreDigest& ReadView::digest() const { return state_.digest.digest(); }

bool ReadView::digest_known() const {
  const CorruptionTracker& corruption = state_.corruption;
  return state_.digest.valid() && !state_.scrubber.due() && corruption.documents().empty() &&
         corruption.records().empty() && corruption.log_rows().empty();
}

ReplicaId ReadView::epoch() const { return state_.epochs.current(); }

std::uint64_t ReadView::head() const { return state_.log.head(); }

Result<void> ReadView::scan_log(std::uint64_t after, const ChangeLog::Visitor& visit) {
  return state_.log.scan(*state_.txn, after, visit);
}

Result<LogRow> ReadView::log_row(std::uint64_t seq) { return state_.log.read(*state_.txn, seq); }

Result<std::uint64_t> ReadView::last_touched(const std::string& key) {
  return state_.documents.last_seq(*state_.txn, key);
}

std::uint64_t ReadView::usable(const Cursor& cursor) {
  return state_.epochs.usable(*state_.txn, cursor, head());
}

}  // namespace crdt
