#include "simulation/disk/memory_disk.h"

#include <cstddef>
#include <iterator>

#include "crdt/base/check.h"
#include "node/engine/write_behind.h"
#include "simulation/disk/forwarding_store.h"

namespace simulation {

std::unique_ptr<node::Store> MemoryDisk::open() {
  return wrap_ ? wrap_(*this) : std::make_unique<ForwardingStore>(*this);
}

void MemoryDisk::tick(Moment moment) {
  if (loses_power_at(moment)) throw PowerLoss{moment};
}

crdt::Transaction& MemoryDisk::begin() {
  tick(Moment::kOperation);
  txn_ = &rows_.begin();
  sound_ = true;
  return *this;
}

boost::system::result<void, node::CommitError> MemoryDisk::commit() {
  if (!sound_) {
    abort();
    return node::CommitError(node::CommitFailure::kIo, "a read failed (simulated)");
  }
  const bool wrote = rows_.transaction_wrote();
  if (wrote) tick(Moment::kBeforeCommit);
  if (auto refused = why_unwritable(); wrote && refused) {
    abort();
    return *std::move(refused);
  }
  const bool kept = wrote && fails(CommitOutcome::kEverything);
  if (kept || (wrote && fails(CommitOutcome::kNothing))) {
    kept ? keep_writes() : abort();
    return node::CommitError(node::CommitFailure::kIo, "I/O error (simulated)");
  }
  keep_writes();
  if (wrote) tick(Moment::kAfterCommit);
  return {};
}

std::optional<node::CommitError> MemoryDisk::why_unwritable() const {
  if (!full()) return std::nullopt;
  return node::CommitError(node::CommitFailure::kDiskFull, "no space left (simulated)");
}

void MemoryDisk::keep_writes() {
  if (rows_.transaction_wrote()) count_write();
  const auto committed = rows_.commit();
  CHECK(committed.has_value());  // This class injects all commit failures itself.
}

void MemoryDisk::abort() { rows_.abort(); }

node::StoreSize MemoryDisk::size() const {
  return {rows_.size().used_bytes, full() ? 0 : kFreeBytes};
}

std::uint64_t MemoryDisk::bytes() const {
  const Contents& all = rows_.contents();
  std::uint64_t total = rows_.size().used_bytes;
  for (auto page = all.lower_bound(node::WriteBehind::kReplayPositionKey); page != all.end();
       ++page) {
    total -= page->first.size() + page->second.size();
  }
  return total;
}

void MemoryDisk::set_lying(bool lying, std::uint64_t kept_percent) {
  rows_.set_lose_syncs(lying);
  kept_percent_ = kept_percent;
  if (!lying) rows_.sync();
}

void MemoryDisk::end_process() {
  if (rows_.in_transaction()) abort();
  Disk::end_process();
}

void MemoryDisk::recover() {
  end_process();
  rows_.crash(kept_percent_);
}

std::optional<crdt::Bytes> MemoryDisk::flip_bit(crdt::Rng& rng) {
  const Contents& all = rows_.contents();
  const auto journal = all.lower_bound(node::WriteBehind::kReplayPositionKey);
  const auto rows = static_cast<std::uint64_t>(std::distance(all.begin(), journal));
  if (rows == 0) return std::nullopt;
  const auto& [key, value] = *std::next(all.begin(), static_cast<std::ptrdiff_t>(rng.below(rows)));
  if (value.empty()) return std::nullopt;
  crdt::Bytes flipped = key;
  rows_.flip_bit(flipped, rng.below(value.size() * 8));
  return flipped;
}

bool MemoryDisk::read_fails() {
  tick(Moment::kOperation);
  if (!read_fails_now()) return false;
  sound_ = false;
  return true;
}

std::optional<crdt::BytesView> MemoryDisk::get(crdt::BytesView key) {
  return read_fails() ? std::nullopt : txn_->get(key);
}

void MemoryDisk::put(crdt::BytesView key, crdt::BytesView value) {
  tick(Moment::kOperation);
  txn_->put(key, value);
}

void MemoryDisk::erase(crdt::BytesView key) {
  tick(Moment::kOperation);
  txn_->erase(key);
}

void MemoryDisk::scan(crdt::BytesView from, crdt::BytesView to,
                      const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) {
  if (!read_fails()) txn_->scan(from, to, visit);
}

std::optional<crdt::Bytes> MemoryDisk::last_key(crdt::BytesView from, crdt::BytesView to) {
  return read_fails() ? std::nullopt : txn_->last_key(from, to);
}

}  // namespace simulation
