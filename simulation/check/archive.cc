#include "simulation/check/archive.h"

#include <algorithm>
#include <string>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/checksum.h"
#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/state/records.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/node_clock.h"
#include "simulation/disk/forwarding_store.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {
namespace {

// A receipt with this much of its retention period left must reach every node.
constexpr Duration kReceiptSpreadsWithin = 1min;

bool has_moved(const crdt::RetentionCutoff& cutoff) { return cutoff != crdt::RetentionCutoff{}; }

bool is_request_or_timeline(crdt::BytesView key) {
  const char kind = crdt::kind_of(key);
  return kind == node::kTimelineKind || kind == node::kRequestKind;
}

bool is_record(crdt::BytesView row) {
  return row >= crdt::keyspace::records() && row < crdt::keyspace::records_end();
}

bool is_cursor(crdt::BytesView row) {
  return row >= crdt::keyspace::cursor("") && row < crdt::keyspace::cursors_end();
}

bool is_cutoff_row(crdt::BytesView row) {
  return row >= crdt::keyspace::document_begin(crdt::kCutoffKey) &&
         row < crdt::keyspace::document_end(crdt::kCutoffKey);
}

using Visit = std::function<void(const crdt::Bytes& key, const crdt::Bytes& value)>;

// Visits every readable record, including those below the cutoff.
void scan_rows(node::Store& store, const Visit& visit) {
  store.begin().scan(crdt::keyspace::records(), crdt::keyspace::records_end(),
                     [&](crdt::BytesView row, crdt::BytesView checksummed) {
                       const auto value = crdt::verify_checksum(checksummed);
                       const crdt::BytesView key = crdt::keyspace::tail_of(row);
                       if (value) visit(crdt::Bytes(key), crdt::Bytes(*value));
                       return true;
                     });
  store.abort();
}

bool has_expired(const crdt::RetentionCutoff& cutoff, const crdt::Bytes& key,
                 const crdt::Bytes& value) {
  const auto origin = node::origin_of(key, value);
  return origin && cutoff.has_expired(*origin);
}

class WatchedStore final : public ForwardingStore, private crdt::Transaction {
 public:
  WatchedStore(std::unique_ptr<node::Store> inner, const Disk& disk, Archive& archive)
      : ForwardingStore(*inner), inner_(std::move(inner)), disk_(disk), archive_(archive) {
    read_all();
  }

  crdt::Transaction& begin() override {
    txn_ = &inner_->begin();
    batch_ = {};
    cursors_.clear();
    cutoff_changed_ = false;
    return *this;
  }

  boost::system::result<void, node::CommitError> commit() override {
    auto committed = inner_->commit();
    if (!committed) {
      read_all();  // The batch may or may not be stored.
      return committed;
    }
    for (const crdt::Bytes& peer : cursors_) archive_.cursor_stored(disk_, peer);
    if (batch_.put.empty() && batch_.erased.empty() && !cutoff_changed_) return committed;
    const crdt::RetentionCutoff before = cutoff_;
    if (cutoff_changed_) cutoff_ = cutoff_of(*inner_);
    archive_.committed(disk_, batch_, before, cutoff_);
    return committed;
  }

 private:
  std::optional<crdt::BytesView> get(crdt::BytesView key) override { return txn_->get(key); }

  void put(crdt::BytesView key, crdt::BytesView value) override {
    cutoff_changed_ = cutoff_changed_ || is_cutoff_row(key);
    if (is_record(key)) {
      const auto opened = crdt::verify_checksum(value);
      if (opened) batch_.put[crdt::Bytes(crdt::keyspace::tail_of(key))] = crdt::Bytes(*opened);
    }
    if (is_cursor(key)) cursors_.emplace_back(crdt::keyspace::tail_of(key));
    txn_->put(key, value);
  }

  void erase(crdt::BytesView key) override {
    cutoff_changed_ = cutoff_changed_ || is_cutoff_row(key);
    if (is_record(key)) note_erased(key);
    txn_->erase(key);
  }

  // Only documents are loaded in bulk, and the archive ignores documents.
  void put_bulk(crdt::BytesView key, crdt::BytesView value) override { txn_->put_bulk(key, value); }

  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override {
    txn_->scan(from, to, visit);
  }

  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override {
    return txn_->last_key(from, to);
  }

  void note_erased(crdt::BytesView row) {
    const auto checksummed = txn_->get(row);
    if (!checksummed) return;
    const auto value = crdt::verify_checksum(*checksummed);
    crdt::Bytes key(crdt::keyspace::tail_of(row));
    batch_.put.erase(key);
    if (value) batch_.erased[std::move(key)] = crdt::Bytes(*value);
  }

  void read_all() {
    cutoff_ = cutoff_of(*inner_);
    scan_rows(*inner_,
              [&](const auto& key, const auto& value) { archive_.holds(disk_, key, value); });
  }

  std::unique_ptr<node::Store> inner_;
  const Disk& disk_;
  Archive& archive_;
  crdt::Transaction* txn_ = nullptr;
  crdt::RetentionCutoff cutoff_;
  Archive::Batch batch_;
  std::vector<crdt::Bytes> cursors_;
  bool cutoff_changed_ = false;
};

}  // namespace

crdt::RetentionCutoff cutoff_of(node::Store& store) {
  crdt::Repository repository({}, node::origin_of);
  repository.use(store.begin());
  const auto document = repository.document(std::string(crdt::kCutoffKey));
  crdt::RetentionCutoff cutoff =
      document ? crdt::RetentionCutoff(**document) : crdt::RetentionCutoff{};
  store.abort();
  return cutoff;
}

std::size_t unpurged_rows(node::Store& store) {
  const crdt::RetentionCutoff cutoff = cutoff_of(store);
  std::size_t count = 0;
  scan_rows(store, [&](const auto& key, const auto& value) {
    count += has_expired(cutoff, key, value) ? 1 : 0;
  });
  return count;
}

std::unique_ptr<node::Store> Archive::watch(std::unique_ptr<node::Store> store, const Disk& disk) {
  return std::make_unique<WatchedStore>(std::move(store), disk, *this);
}

void Archive::holds(const Disk& disk, crdt::BytesView key, crdt::BytesView value) {
  const auto [found, fresh] = records_.try_emplace(crdt::Bytes(key));
  Entry& entry = found->second;
  if (fresh) entry.first_stored = scheduler_.now();
  entry.value = crdt::Bytes(value);
  entry.holders.insert(&disk);
}

void Archive::cursor_stored(const Disk& disk, crdt::BytesView peer) {
  const auto holder = std::find(nodes_.begin(), nodes_.end(), &disk);
  CHECK(holder != nodes_.end());
  cursors_.push_back({static_cast<NodeIndex>(holder - nodes_.begin()), crdt::Bytes(peer)});
}

void Archive::committed(const Disk& disk, const Batch& batch, const crdt::RetentionCutoff& before,
                        const crdt::RetentionCutoff& after) {
  if (!(before == after)) {
    cutoff_moved_at_ = scheduler_.now();
    coverage_.reach(CoveragePoint::kCutoffAdvanced);
  }
  if (has_moved(before)) coverage_.ran(Check::kPurgedRecordStaysPurged, batch.put.size());
  for (const auto& [key, value] : batch.put) {
    if (has_expired(before, key, value)) fail(Check::kPurgedRecordStaysPurged, key);
    holds(disk, key, value);
  }
  // The repository can move a record to another key. That is not a purge.
  const auto renamed = [&](const crdt::Bytes& value) {
    return std::any_of(batch.put.begin(), batch.put.end(),
                       [&](const auto& put) { return put.second == value; });
  };
  for (const auto& [key, value] : batch.erased) {
    if (renamed(value)) continue;
    holds(disk, key, value);
    purge(key, value, after);
  }
}

void Archive::purge(const crdt::Bytes& key, const crdt::Bytes& value,
                    const crdt::RetentionCutoff& cutoff) {
  Entry& entry = records_.at(key);
  coverage_.ran(Check::kOnlyExpiredRecordsArePurged);
  if (!has_expired(cutoff, key, value)) fail(Check::kOnlyExpiredRecordsArePurged, key);
  if (std::exchange(entry.purged, true)) return;
  coverage_.reach(CoveragePoint::kRecordPurged);
  if (!coverage_.runs_unless(is_late_receipt(key, entry), Check::kPurgedRecordReachedAllPeers))
    return;
  const bool seen = std::all_of(nodes_.begin(), nodes_.end(),
                                [&](const Disk* node) { return entry.holders.contains(node); });
  if (!seen) fail(Check::kPurgedRecordReachedAllPeers, key);
}

bool Archive::is_late_receipt(const crdt::Bytes& key, const Entry& entry) const {
  if (!is_receipt(key) || retention_ == 0us) return false;
  const auto origin = node::origin_of(key, entry.value);
  return origin &&
         kRunBegins + entry.first_stored - origin->made > retention_ - kReceiptSpreadsWithin;
}

void Archive::fail(Check check, const crdt::Bytes& key) {
  verdict_.fail({check, "the record " + crdt::to_hex(key), scheduler_.now()});
}

StoreView Archive::with_purged(StoreView view) const {
  for (const auto& [key, entry] : records_) {
    if (!entry.purged) continue;
    const char kind = crdt::kind_of(key);
    if (kind == node::kTimelineKind) view.timeline.emplace(key, entry.value);
    if (kind == node::kRequestKind) view.requests.emplace(key, entry.value);
  }
  return view;
}

std::optional<std::string> Archive::lacking(const StoreView& view,
                                            const crdt::RetentionCutoff& cutoff) const {
  for (const auto& [key, entry] : records_) {
    if (view.timeline.contains(key) || view.requests.contains(key)) continue;
    if (!is_request_or_timeline(key)) continue;
    if (!has_expired(cutoff, key, entry.value)) return "the record " + crdt::to_hex(key);
  }
  return std::nullopt;
}

void Archive::check_kept(const StoreView& view, Machines& machines,
                         const std::vector<NodeIndex>& nodes, bool nothing_lost) {
  const crdt::RetentionCutoff cutoff = cutoff_of(machines[nodes.front()].store());
  for (const auto& [key, entry] : records_) {
    if (!is_request_or_timeline(key) || has_expired(cutoff, key, entry.value)) continue;
    coverage_.ran_unless(!nothing_lost, Check::kRecentRecordsAreKept);
  }
  const auto lacks = lacking(view, cutoff);
  if (lacks && nothing_lost) {
    verdict_.fail({Check::kRecentRecordsAreKept, *lacks, scheduler_.now()});
  }
  for (const NodeIndex node : nodes) {
    if (has_moved(cutoff)) coverage_.ran(Check::kExpiredRecordsAreErased);
    const std::size_t hidden = unpurged_rows(machines[node].store());
    if (hidden == 0) continue;
    verdict_.fail({Check::kExpiredRecordsAreErased,
                   std::to_string(hidden) + " records are left on " + letter_of(node),
                   scheduler_.now()});
  }
}

}  // namespace simulation
