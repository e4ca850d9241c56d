#include "crdt/repository/repository.h"

#include <algorithm>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/checksum.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/repository/components/repository_state.h"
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

// Returns the heads of the document after one event of `author`. A head stays until a later event
// has seen it, because Delta::after omits only what its author's earlier events had seen.
std::vector<ReplicaId> heads_after(const CachedDocument& entry, const Delta& event,
                                   ReplicaId author) {
  std::vector<ReplicaId> heads{author};
  for (const auto& [replica, counter] : entry.document.version().entries()) {
    if (replica != author && event.after.of(replica) < counter &&
        (!entry.heads || std::ranges::contains(*entry.heads, replica)))
      heads.push_back(replica);
  }
  return heads;
}

Touch touch_of(const Delta& delta, const Touched& touched, const CachedDocument& after) {
  if (injected(Bug::kEveryChangeIsReread)) return {};
  const auto has_sibling = [&](const Leaf& leaf) {
    return after.document.at(leaf.path).size() > 1;
  };
  Touch touch{.areas = 0,
              .has_crossed = !after.heads || after.heads->size() > 1 ||
                             std::ranges::any_of(delta.written, has_sibling)};
  for (const std::string& group : touched.groups) touch.areas |= Touch::area_of(group);
  return touch;
}

}  // namespace

bool is_written_by(const Change& change, ReplicaId epoch) {
  return std::all_of(change.deltas.begin(), change.deltas.end(), [&](const DocumentDelta& part) {
    const auto& entries = part.delta.advance.entries();
    return entries.size() == 1 && entries.front().first == epoch;
  });
}

Repository::Repository(OnInsert on_insert, OriginOf origin_of, CacheLimits cache)
    : Repository(
          std::make_unique<RepositoryState>(std::move(on_insert), std::move(origin_of), cache)) {}

Repository::Repository(std::unique_ptr<RepositoryState> state)
    : ReadView(*state), owned_state_(std::move(state)) {}

Repository::~Repository() = default;

void Repository::on_document_change(std::function<void(const std::string&)> listener) {
  state_.documents.on_change = std::move(listener);
}

void Repository::use(Transaction& txn) {
  state_.txn = &txn;
  state_.documents.read_from(txn);
}

Result<void> Repository::open() {
  Transaction& txn = *state_.txn;
  state_.catching_up.clear();
  if (const auto raw = txn.get(keyspace::catching_up())) {
    const Result<BytesView> why = verify_checksum(*raw);
    state_.catching_up = why ? std::string(*why) : "the stored catch-up state is damaged";
  }
  state_.digest.open(txn);
  state_.expiry.open(txn);
  state_.digest.restore(state_.log.open(txn));
  if (state_.corruption.log_rows().empty()) return {};
  return Error("the newest row of the replication log is damaged");
}

void Repository::begin_epoch(ReplicaId self) {
  state_.epochs.begin(*state_.txn, self, head());
  state_.corruption.begin_epoch(*state_.txn, self);
}

VersionVector Repository::previous_version(const std::string& key) {
  const CachedDocument* entry = state_.documents.cached(key);
  return entry == nullptr ? VersionVector{} : entry->previous;
}

Result<Repository::Outcome> Repository::apply(const Change& change, Cursor source) {
  Transaction& txn = *state_.txn;
  const ReplicaId self = epoch();
  for (const DocumentDelta& part : change.deltas) {
    const Result<DocumentHandle> held = document(part.key);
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
    const Result<CachedDocument*> loaded = state_.documents.load(txn, part.key);
    if (!loaded) return loaded.error();
    CachedDocument& entry = **loaded;
    const std::uint64_t own_before = entry.document.version().of(self);
    // Any other delta can stand for several events, and does not say what each had seen.
    std::optional<std::vector<ReplicaId>> heads;
    if (own) heads = std::vector{self};
    if (source.seq != 0) heads = heads_after(entry, part.delta, source.epoch);
    const auto touched = state_.documents.apply(txn, part.key, entry, part.delta, self, head() + 1);
    if (!touched) continue;
    entry.heads = std::move(heads);
    row.documents.push_back(part.key);
    row.touches.push_back(touch_of(part.delta, *touched, entry));
    if (own) row.previous_counters.push_back(own_before);
    // The digest includes the records that have just expired.
    if (state_.expiry.follow(part.key, entry.document)) state_.digest.invalidate(txn);
  }
  for (const Record& record : change.records) {
    if (state_.records.insert(txn, record)) row.records.push_back(record.key);
  }
  if (row.documents.empty() && row.records.empty()) return Outcome{Applied::kDuplicate, 0};
  return Outcome{Applied::kApplied, state_.append(std::move(row))};
}

Result<Repository::Merged> Repository::merge(const std::string& key, const Fragment& fragment,
                                             ReplicaId sender) {
  const bool was_cached = state_.documents.cached(key) != nullptr;
  Result<DocumentHandle> held = document(key);
  if (!held) return held.error();
  const bool covers_all = fragment.version.covers((*held)->version());
  std::optional<Delta> delta = (*held)->delta_from(fragment);
  held->reset();
  if (!delta) return Merged{true, false, {}, 0};
  if (delta->advance.empty()) return Merged{};

  Merged merged{false, false, Change{{DocumentDelta{key, std::move(*delta)}}, {}}, 0};
  const Result<Outcome> outcome = apply(merged.change, {covers_all ? sender : ReplicaId{}, 0});
  if (!outcome) return outcome.error();
  if (outcome->applied == Applied::kTooLarge) return Merged{false, true, {}, 0};
  CHECK(outcome->applied == Applied::kApplied);
  if (!was_cached) state_.documents.evict(key);  // Catching up must not displace documents in use.
  merged.seq = outcome->seq;
  return merged;
}

std::uint64_t Repository::import_rows(const std::string& key, const StoredDocument& stored,
                                      ReplicaId sender) {
  if (key == kCutoffKey || !state_.documents.import_rows(*state_.txn, key, stored, head() + 1)) {
    return 0;
  }
  return state_.append(LogRow{{sender, 0}, {key}, {}, {}, {}});
}

}  // namespace crdt
