#include "crdt/repository/repository.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/checksum.h"
#include "crdt/document/fork.h"
#include "crdt/repository/components/change_log.h"
#include "crdt/repository/components/corruption_tracker.h"
#include "crdt/repository/components/cursors.h"
#include "crdt/repository/components/digest_tracker.h"
#include "crdt/repository/components/document_store.h"
#include "crdt/repository/components/epoch_table.h"
#include "crdt/repository/components/record_expiry.h"
#include "crdt/repository/components/record_store.h"
#include "crdt/repository/components/repairer.h"
#include "crdt/repository/components/scrubber.h"
#include "crdt/repository/keyspace.h"

namespace crdt {
namespace {

bool has_gap(const Document& document, const Delta& delta) {
  return !document.version().covers(delta.advance) && !document.follows(delta);
}

// A delta that does not grow the document is accepted at any size.
bool exceeds_size_limit(const Document& document, const Delta& delta, ReplicaId self) {
  const bool own = delta.advance.of(self) > document.version().of(self);
  const std::size_t limit = own ? Repository::kOwnBytesMax : Document::kBytesMax;
  if (document.estimated_size() + Document::estimated_size_of(delta) <= limit) return false;
  Document after = document;  // The estimate above ignores removed and duplicate leaves.
  after.apply(delta);
  return after.estimated_size() > limit && after.estimated_size() > document.estimated_size();
}

}  // namespace

bool is_written_by(const Change& change, ReplicaId epoch) {
  return std::all_of(change.deltas.begin(), change.deltas.end(), [&](const DocumentDelta& part) {
    const auto& entries = part.delta.advance.entries();
    return entries.size() == 1 && entries.front().first == epoch;
  });
}

Repository::Repository(OnInsert on_insert, OriginOf origin_of, CacheLimits cache)
    : corruption_(std::make_unique<CorruptionTracker>()),
      digest_(std::make_unique<DigestTracker>()),
      expiry_(std::make_unique<RecordExpiry>(std::move(origin_of))),
      epochs_(std::make_unique<EpochTable>()),
      log_(std::make_unique<ChangeLog>(*corruption_)),
      documents_(std::make_unique<DocumentStore>(*corruption_, *digest_, cache)),
      records_(
          std::make_unique<RecordStore>(*corruption_, *digest_, *expiry_, std::move(on_insert))),
      repairer_(std::make_unique<Repairer>(*corruption_, *digest_, *expiry_, *log_, *epochs_)),
      scrubber_(std::make_unique<Scrubber>(*corruption_, *digest_, *expiry_, *log_, *documents_)) {}

Repository::~Repository() = default;

void Repository::use(Transaction& txn) {
  txn_ = &txn;
  documents_->read_from(txn);
}

Result<void> Repository::open() {
  catching_up_.clear();
  if (const auto raw = txn_->get(keyspace::catching_up())) {
    const Result<BytesView> why = verify_checksum(*raw);
    catching_up_ = why ? std::string(*why) : "the stored catch-up state is damaged";
  }
  digest_->open(*txn_);
  expiry_->open(*txn_);
  digest_->restore(log_->open(*txn_));
  if (corruption_->log_rows().empty()) return {};
  return Error("the newest row of the replication log is damaged");
}

// --- Epochs ---

void Repository::begin_epoch(ReplicaId self) {
  epochs_->begin(*txn_, self, head());
  corruption_->begin_epoch(*txn_, self);
}

ReplicaId Repository::epoch() const { return epochs_->current(); }
bool Repository::needs_new_epoch() const { return epochs_->new_requested(); }
void Repository::request_new_epoch() { epochs_->request_new(); }
void Repository::record_rollback(BytesView witness) { EpochTable::record_rollback(*txn_, witness); }
const Bytes& Repository::witness() const { return epochs_->witness(); }

void Repository::reassign_writes(const std::map<std::string, std::uint64_t>& common_counters,
                                 std::uint64_t since, ReplicaId new_id) {
  scrubber_->restart();  // Renamed records can cross its position.
  // The key of an epoch's own record has the replica id after its first byte.
  const Bytes id = big_endian(epoch().value);
  std::vector<Bytes> own_records;
  std::ignore = scan_log(since - 1, [&](std::uint64_t, const LogRow& row) {
    for (const Bytes& key : row.records) {
      if (key.size() > id.size() && key.compare(1, id.size(), id) == 0) own_records.push_back(key);
    }
    return true;
  });
  for (const auto& [key, counter] : common_counters) {
    const Result<CachedDocument*> entry = documents_->load(*txn_, key);
    if (!entry || (*entry)->document.version().of(epoch()) <= counter) continue;
    Document moved = reassign_dots((*entry)->document, epoch(), counter, new_id);
    documents_->replace(*txn_, key, **entry, std::move(moved), head() + 1);
    append(LogRow{{}, {key}, {}, {}, {}});
  }
  for (const Bytes& key : own_records) {
    const Bytes renamed = Bytes(key).replace(1, id.size(), big_endian(new_id.value));
    if (records_->rename(*txn_, key, renamed)) append(LogRow{{}, {}, {renamed}, {}, {}});
  }
}

void Repository::set_catching_up(const std::string& why) {
  catching_up_ = why;
  if (why.empty()) {
    txn_->erase(keyspace::catching_up());
  } else {
    txn_->put(keyspace::catching_up(), with_checksum(why));
  }
}

// --- Writing ---

Result<Repository::Outcome> Repository::apply(const Change& change, Cursor source) {
  const ReplicaId self = epoch();
  for (const DocumentDelta& part : change.deltas) {
    const Result<const Document*> held = document(part.key);
    if (!held) return held.error();
    if (has_gap(**held, part.delta)) return Outcome{Applied::kGap, 0};
    if (exceeds_size_limit(**held, part.delta, self)) return Outcome{Applied::kTooLarge, 0};
  }
  LogRow row{source, {}, {}, {}, {}};
  const bool own = source == Cursor{} && !change.deltas.empty() && is_written_by(change, self);
  if (own) row.source = {self, 0};
  row.documents.reserve(change.deltas.size());
  row.records.reserve(change.records.size());
  for (const DocumentDelta& part : change.deltas) {
    const Result<CachedDocument*> loaded = documents_->load(*txn_, part.key);
    if (!loaded) return loaded.error();
    CachedDocument& entry = **loaded;
    const std::uint64_t own_before = entry.document.version().of(self);
    if (!documents_->apply(*txn_, part.key, entry, part.delta, self, head() + 1)) continue;
    row.documents.push_back(part.key);
    if (own) row.previous_counters.push_back(own_before);
    // The digest includes the records that have just expired.
    if (expiry_->follow(part.key, entry.document)) digest_->invalidate(*txn_);
  }
  for (const Record& record : change.records) {
    if (records_->insert(*txn_, record)) row.records.push_back(record.key);
  }
  if (row.documents.empty() && row.records.empty()) return Outcome{Applied::kDuplicate, 0};
  return Outcome{Applied::kApplied, append(std::move(row))};
}

Result<Repository::Merged> Repository::merge(const std::string& key, const Fragment& fragment,
                                             ReplicaId holder) {
  const bool was_cached = documents_->cached(key) != nullptr;
  const Result<const Document*> held = document(key);
  if (!held) return held.error();
  const bool covers_all = fragment.version.covers((*held)->version());
  std::optional<Delta> brought = (*held)->delta_from(fragment);
  if (!brought) return Merged{true, false, {}, 0};
  if (brought->advance.empty()) return Merged{};
  Merged merged{false, false, Change{{DocumentDelta{key, std::move(*brought)}}, {}}, 0};
  const Result<Outcome> outcome = apply(merged.brought, {covers_all ? holder : ReplicaId{}, 0});
  if (!outcome) return outcome.error();
  if (outcome->applied == Applied::kTooLarge) return Merged{false, true, {}, 0};
  CHECK(outcome->applied == Applied::kApplied);
  if (!was_cached) documents_->evict(key);  // Catching up must not displace documents in use.
  merged.seq = outcome->seq;
  return merged;
}

std::uint64_t Repository::adopt(const std::string& key, const StoredDocument& stored,
                                ReplicaId holder) {
  if (key == kCutoffKey || !documents_->import_rows(*txn_, key, stored, head() + 1)) return 0;
  return append(LogRow{{holder, 0}, {key}, {}, {}, {}});
}

std::uint64_t Repository::append(LogRow row) {
  row.digest = digest();
  return log_->append(*txn_, std::move(row));
}

// --- Reading ---

Result<const Document*> Repository::document(const std::string& key) {
  const Result<CachedDocument*> entry = documents_->load(*txn_, key);
  if (!entry) return entry.error();
  return &(*entry)->document;
}

Result<Document> Repository::copy_of(const std::string& key) {
  return documents_->copy(*txn_, key);
}

Result<VersionVector> Repository::version(const std::string& key) {
  return documents_->version(*txn_, key);
}

VersionVector Repository::previous_version(const std::string& key) {
  const CachedDocument* entry = documents_->cached(key);
  return entry == nullptr ? VersionVector{} : entry->previous;
}

Result<Fragment> Repository::fragment(const std::string& key, const VersionVector& requester) {
  return documents_->fragment(*txn_, key, requester);
}

Result<std::optional<Bytes>> Repository::stored(const std::string& key) {
  return documents_->export_rows(*txn_, key);
}

std::vector<std::string> Repository::document_keys(std::string_view prefix, std::string_view after,
                                                   std::size_t count) {
  return DocumentStore::keys(*txn_, prefix, after, count);
}

Result<void> Repository::scan_documents(const DocumentStore::Visitor& visit,
                                        std::string_view prefix) {
  return documents_->scan(*txn_, prefix, visit);
}

Result<std::optional<Bytes>> Repository::record(BytesView key) { return records_->get(*txn_, key); }

Result<void> Repository::scan_records(BytesView prefix, const RecordStore::Visitor& visit,
                                      BytesView first) {
  return records_->scan(*txn_, prefix, first, visit);
}

Bytes Repository::list_items(Bytes from, BytesView until, std::size_t count_max,
                             const ItemVisitor& visit) {
  const Bytes end = until.empty() ? keyspace::records_end() : Bytes(until);
  from = std::max(from, keyspace::documents());
  const std::size_t count = documents_->list(*txn_, from, end, count_max, visit);
  if (from < keyspace::documents_end()) return from < end ? from : Bytes();
  from = std::max(from, keyspace::records());
  if (from >= end) return {};
  return records_->list(*txn_, from, end, count_max - count,
                        [&](BytesView key) { visit(key, nullptr); });
}

// --- The log and cursors ---

std::uint64_t Repository::head() const { return log_->head(); }

Result<void> Repository::scan_log(std::uint64_t after, const ChangeLog::Visitor& visit) {
  return log_->scan(*txn_, after, visit);
}

Result<LogRow> Repository::log_row(std::uint64_t seq) { return log_->read(*txn_, seq); }

Result<std::uint64_t> Repository::last_touched(const std::string& key) {
  return documents_->last_seq(*txn_, key);
}

std::uint64_t Repository::usable(const Cursor& cursor) {
  return epochs_->usable(*txn_, cursor, head());
}

bool Repository::lost(const Cursor& cursor) {
  return cursor.epoch != ReplicaId{} && cursor.epoch != epoch() && cursor.seq > usable(cursor);
}

Cursor Repository::cursor(BytesView peer) { return read_peer_cursor(*txn_, peer); }
std::map<Bytes, Cursor> Repository::cursors() { return read_peer_cursors(*txn_); }
bool Repository::set_validation_basis(BytesView basis) {
  return write_validation_basis(*txn_, basis);
}

void Repository::set_cursor(BytesView peer, const Cursor& cursor) {
  write_peer_cursor(*txn_, peer, cursor);
}

std::optional<std::uint64_t> Repository::feature_cursor(std::string_view feature) {
  const std::optional<std::uint64_t> seq = read_feature_cursor(*txn_, feature);
  return seq ? std::optional(std::min(*seq, head())) : std::nullopt;
}

void Repository::set_feature_cursor(std::string_view feature, std::uint64_t seq) {
  write_feature_cursor(*txn_, feature, seq);
}

// --- The digest, retention and the scrub ---

const StoreDigest& Repository::digest() const { return digest_->digest(); }
bool Repository::counted() const { return digest_->counted() && !scrub_due(); }
const Repository::Parts& Repository::parts() const { return digest_->parts(); }

bool Repository::digest_known() const {
  return digest_->valid() && !scrub_due() && corruption_->documents().empty() &&
         corruption_->records().empty() && corruption_->log_rows().empty();
}

const RetentionCutoff& Repository::cutoff() const { return expiry_->cutoff(); }
std::optional<WallTime> Repository::oldest_record() const { return expiry_->oldest(); }
std::uint64_t Repository::purged_records() const { return expiry_->purged(); }

bool Repository::scrub(std::size_t rows_max, const OnItem& on_item) {
  return scrubber_->step(*txn_, rows_max, on_item);
}

void Repository::restart_scrub() { scrubber_->restart(); }
bool Repository::scrub_due() const { return scrubber_->due(); }

// --- Repair ---

const CorruptDocuments& Repository::corrupt_documents() const { return corruption_->documents(); }
const CorruptRecords& Repository::corrupt_records() const { return corruption_->records(); }
const CorruptionCounts& Repository::corruption_counts() const { return corruption_->counts(); }
std::size_t Repository::unreadable() const { return corruption_->unreadable_documents(); }
std::vector<std::string> Repository::take_messages() { return corruption_->take_messages(); }

Result<void> Repository::repair_document(const std::string& key, const Bytes& peer,
                                         const std::set<Bytes>& peers, const Fragment* fragment) {
  repairer_->receive_document(*txn_, key, peer, peers, fragment);
  return {};
}

void Repository::ask_again(const std::string& key, const Bytes& peer) {
  corruption_->remove_answer(*txn_, key, peer);
}

void Repository::note_missing_record(const Bytes& key, const Bytes& peer,
                                     const std::set<Bytes>& peers) {
  repairer_->receive_record_miss(*txn_, key, peer, peers);
}

void Repository::reconsider_repairs(const std::set<Bytes>& peers) {
  repairer_->reconsider(*txn_, peers);
}

}  // namespace crdt
