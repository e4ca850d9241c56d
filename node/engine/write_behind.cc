#include "node/engine/write_behind.h"

#include <algorithm>
#include <limits>
#include <stdexcept>
#include <tuple>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "node/core/store_key.h"

namespace node {
namespace {

// A flush starts at 2/3 of the memory limit, and writes three bytes for each byte added. The new
// active memtable thus reaches 2/9 of the limit during the flush, which leaves room for a batch.
constexpr std::size_t kFlushedPerAdded = 3;
constexpr std::size_t active_bytes_max(std::size_t memtable_bytes) {
  return memtable_bytes / 3 * 2;
}

// Likewise, a flush starts at 1/2 of the journal limit, and ends before another 1/8 is appended.
constexpr std::uint64_t kJournalFlushDivisor = 2;
constexpr std::uint64_t kJournalDuringFlushDivisor = 8;

// The sizes of a flush step while idle, and inside a commit. Even a small step costs two syncs and
// LMDB's branch pages. An idle step delays few commands. A step inside a commit takes several
// milliseconds.
constexpr std::size_t kIdleFlushBytes = 256 << 10;
constexpr std::size_t kCommitFlushBytes = 512 << 10;
// These divisors of the memory limit cap the steps if the limit is small.
constexpr std::size_t kIdleFlushDivisor = 16;
constexpr std::size_t kCommitFlushDivisor = 8;

// A bulk load bypasses the journal, so that its data is written only once, but it forces a flush.
// It is therefore used only while the memtables are below the memory limit divided by this.
constexpr std::size_t kBulkLoadDivisor = 20;

constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();

std::size_t bytes_of(const Memtable::Row& row) {
  return Memtable::kRowBytes + row.key().size() + row.value().value_or("").size();
}

// Keeps the replay position and the journal's rows out of every range.
crdt::BytesView end_of(crdt::BytesView to) {
  return to.empty() ? WriteBehind::kReplayPositionKey
                    : std::min(to, WriteBehind::kReplayPositionKey);
}

// Returns the first of the sorted rows with a key at or after `key`.
auto first_from(const Memtable::Rows& rows, crdt::BytesView key) { return rows.lower_bound(key); }
auto first_from(const std::vector<Memtable::Row*>& rows, crdt::BytesView key) {
  return std::lower_bound(rows.begin(), rows.end(), key, Memtable::Order());
}

// Merges two sorted tables. If both have a key, the newer row wins.
class MergedRows {
 public:
  MergedRows(const Memtable::Rows& newer, const std::vector<Memtable::Row*>& older,
             crdt::BytesView from)
      : newer_(first_from(newer, from)),
        newer_end_(newer.end()),
        older_(first_from(older, from)),
        older_end_(older.end()) {}

  // Returns nullptr after the last row.
  [[nodiscard]] const Memtable::Row* row() const {
    if (newer_ == newer_end_) return older_ == older_end_ ? nullptr : *older_;
    if (older_ == older_end_) return *newer_;
    return (*older_)->key() < (*newer_)->key() ? *older_ : *newer_;
  }

  void next() {
    const crdt::BytesView key = row()->key();
    if (newer_ != newer_end_ && (*newer_)->key() == key) ++newer_;
    if (older_ != older_end_ && (*older_)->key() == key) ++older_;
  }

 private:
  Memtable::Rows::const_iterator newer_, newer_end_;
  std::vector<Memtable::Row*>::const_iterator older_, older_end_;
};

// Returns the last row before `end`, or nullptr.
template <class Rows>
const Memtable::Row* last_before(const Rows& rows, crdt::BytesView end) {
  const auto at = first_from(rows, end);
  return at == rows.begin() ? nullptr : *std::prev(at);
}

}  // namespace

WriteBehind::WriteBehind(Store& store, JournalStorage& storage, Limits limits)
    : store_(store), limits_(limits), journal_(storage) {
  CHECK(limits.journal_pages > 0);
}

crdt::Result<void> WriteBehind::open() {
  CHECK(txn_ == nullptr);
  if (const auto read = load(); !read) return read;
  if (!fits(0)) {
    txn_ = &store_.begin();
    loaded_ = commit_directly().has_value();
  }
  // The flush failed. The memtables can still serve the journal's changes.
  if (!loaded_) {
    if (const auto read = load(); !read) return read;
  }
  opened_ = true;
  return {};
}

bool WriteBehind::check_journal() {
  CHECK(opened_ && txn_ == nullptr);
  if (loaded_ || load()) {
    const auto intact = journal_.verify();
    if (!intact || !*intact) replace_journal();
  }
  return !std::exchange(corruption_found_, false);
}

// A flush is atomic and leaves the bad file behind, so a repair in place is the second choice.
void WriteBehind::replace_journal() {
  corruption_found_ = true;
  if (!store_.why_unwritable()) {
    const bool needed_new_journal = std::exchange(needs_new_journal_, true);
    txn_ = &store_.begin();
    const auto flushed = commit_directly();
    if (flushed) return;
    bypass_journal_ = true;
    // Later commits must not depend on space for a second journal.
    if (flushed.error().kind == CommitFailure::kDiskFull) needs_new_journal_ = needed_new_journal;
  }
  std::ignore = load();  // If this fails, begin() tries again.
}

crdt::Result<void> WriteBehind::load() {
  retire_immutable();
  committed_.retain(std::exchange(active_, Memtable()));
  touched_.clear();
  gap_end_.clear();
  loaded_ = false;
  const auto position = read_replay_position();
  if (!position) return position.error();
  if (*position) {
    if (const auto replayed = replay_or_repair(**position); !replayed) return replayed;
  } else {
    journal_.reset();
    bypass_journal_ = needs_new_journal_ = true;
  }
  note_committed();
  loaded_ = true;
  return {};
}

crdt::Result<void> WriteBehind::replay_or_repair(const Journal::Position& begin) {
  Memtable rows;
  const auto replayed =
      journal_.replay(begin, [&](crdt::BytesView key, const std::optional<crdt::BytesView>& value) {
        rows.set(key, value);
      });
  // False at startup, and after a flush that reported an error but took effect.
  const bool in_memory =
      begin.identity == committed_end_.identity && begin.seq <= committed_end_.seq;
  if (!in_memory || (replayed && journal_.end().seq >= committed_end_.seq)) {
    if (replayed) active_ = std::move(rows);
    return replayed;
  }
  corruption_found_ = true;
  rows = {};
  active_ = committed_.rebuild();
  if (!journal_.repair(begin, committed_end_, active_)) bypass_journal_ = needs_new_journal_ = true;
  return {};
}

void WriteBehind::note_committed() {
  committed_.clear();
  committed_end_ = journal_.end();
}

// Ends the read-only transaction with a commit, because only that reports a failed read.
crdt::Result<std::optional<Journal::Position>> WriteBehind::read_replay_position() {
  txn_ = &store_.begin();
  const auto stored = txn_->get(kReplayPositionKey);
  std::optional<crdt::Result<Journal::Position>> position;
  if (stored) position = decode_position(*stored);
  if (const auto read = end_transaction(); !read) return crdt::Error(read.error().message);
  if (!position) return std::optional<Journal::Position>();
  if (!*position) return position->error();
  return std::optional(**position);
}

boost::system::result<void, CommitError> WriteBehind::end_transaction() {
  txn_ = nullptr;
  return store_.commit();
}

crdt::Transaction& WriteBehind::begin() {
  CHECK(opened_ && txn_ == nullptr);
  if (!loaded_) {
    if (const auto read = load(); !read) throw std::runtime_error(read.error().message);
  }
  // Only durable rows may be flushed, so a flush cannot start once the transaction has written.
  if (immutable_.empty() && should_flush()) begin_flush();
  txn_ = &store_.begin();
  bulk_loading_ = false;
  return *this;
}

boost::system::result<void, CommitError> WriteBehind::commit() {
  CHECK(txn_ != nullptr);
  const bool writes = bulk_loading_ || !touched_.empty();
  auto committed = writes ? commit_touched() : end_transaction();
  loaded_ = committed.has_value();
  if (writes && committed) ++commits_;
  bypass_journal_ = bypass_journal_ || !committed;
  return committed;
}

void WriteBehind::abort() {
  CHECK(txn_ != nullptr);
  txn_ = nullptr;
  if (!touched_.empty()) loaded_ = false;
  store_.abort();
}

boost::system::result<void, CommitError> WriteBehind::do_idle_work() {
  CHECK(txn_ == nullptr);
  const std::size_t enough = std::min(kIdleFlushBytes, limits_.memtable_bytes / kIdleFlushDivisor);
  const bool due = loaded_ && !bypass_journal_ && !immutable_.empty() && flush_debt_ >= enough;
  if (due && !store_.why_unwritable()) {
    txn_ = &store_.begin();
    flush_rows(std::exchange(flush_debt_, 0));
    auto flushed = end_transaction();
    loaded_ = flushed.has_value();
    bypass_journal_ = !loaded_;
    if (!flushed) return flushed;
    committed_.release_tables();
  }
  journal_.zero_ahead();
  return {};
}

boost::system::result<void, CommitError> WriteBehind::commit_touched() {
  if (auto refused = store_.why_unwritable()) {
    txn_ = nullptr;
    store_.abort();
    return *std::move(refused);
  }
  if (bypass_journal_ || bulk_loading_) {
    touched_.clear();
    return commit_directly();
  }
  const std::size_t bytes = collect_batch();
  if (!fits(batch_.pages())) return commit_directly();
  flush_if_due(bytes, batch_.pages());
  if (!fits(batch_.pages())) return commit_directly();
  if (auto flushed = end_transaction(); !flushed) return flushed;
  committed_.release_tables();
  auto appended = journal_.append(batch_);
  needs_new_journal_ = !appended;
  if (appended) note_committed();
  return appended;
}

// Flushes both memtables in the backing store's transaction, which makes the journal obsolete.
boost::system::result<void, CommitError> WriteBehind::commit_directly() {
  if (!immutable_.empty()) flush_rows(kAll);
  begin_flush();
  flush_rows(kAll);
  if (needs_new_journal_) {
    const auto begun = journal_.create_file();
    if (!begun) {
      txn_ = nullptr;
      store_.abort();
      return begun;
    }
  } else {
    // A concurrent reader (node/disk/store_reader.h) detects the commit by the changed position.
    journal_.advance_position();
  }
  txn_->put(kReplayPositionKey, encode(journal_.begin()));
  auto committed = end_transaction();
  if (!committed) {
    // On a full disk nothing was written. After other errors the store may still name the new file.
    if (committed.error().kind == CommitFailure::kDiskFull) journal_.remove_new_file();
    return committed;
  }
  bypass_journal_ = needs_new_journal_ = false;
  journal_.remove_old_files();
  note_committed();
  return committed;
}

std::size_t WriteBehind::collect_batch() {
  batch_.clear();
  std::size_t bytes = 0;
  for (Memtable::Row* row : touched_) {
    row->touched = false;
    batch_.add(row->key(), row->value());
    bytes += bytes_of(*row);
  }
  touched_.clear();
  return bytes;
}

bool WriteBehind::fits(std::uint64_t more_pages) const {
  return memtable_bytes() <= limits_.memtable_bytes &&
         journal_.pages() + more_pages <= journal_pages_max();
}

bool WriteBehind::should_flush() const {
  return active_.bytes() > active_bytes_max(limits_.memtable_bytes) ||
         journal_.pages() > journal_pages_max() / kJournalFlushDivisor;
}

void WriteBehind::begin_flush() {
  CHECK(immutable_.empty());
  immutable_ = std::exchange(active_, Memtable());
  // The next memtable will probably have as many rows, unless this one exceeded the limit.
  if (immutable_.bytes() <= limits_.memtable_bytes) active_.reserve_like(immutable_);
  flush_order_ = immutable_.list();
  flushed_rows_ = 0;
  immutable_end_ = journal_.end();
}

void WriteBehind::flush_if_due(std::size_t bytes_added, std::uint64_t pages_added) {
  if (immutable_.empty()) return;
  flush_debt_ +=
      kFlushedPerAdded * bytes_added +
      pages_added * (immutable_.bytes() * kJournalDuringFlushDivisor / journal_pages_max() + 1);
  if (flush_debt_ < std::min(kCommitFlushBytes, limits_.memtable_bytes / kCommitFlushDivisor))
    return;
  flush_rows(std::exchange(flush_debt_, 0));
}

void WriteBehind::flush_rows(std::size_t bytes) {
  gap_end_.clear();
  if (immutable_.empty()) return end_flush();
  for (std::size_t flushed = 0; flushed_rows_ < flush_order_.size() && flushed < bytes;
       ++flushed_rows_) {
    const Memtable::Row& row = *flush_order_[flushed_rows_];
    if (const auto value = row.value()) {
      txn_->put(row.key(), *value);
    } else {
      txn_->erase(row.key());
    }
    flushed += bytes_of(row);
  }
  if (flushed_rows_ == flush_order_.size()) end_flush();
}

// Call when all of immutable_ is written to the backing store's transaction.
void WriteBehind::end_flush() {
  const bool early = crdt::injected(crdt::Bug::kJournalTrimmedEarly);
  journal_.trim(early ? journal_.end() : immutable_end_);
  txn_->put(kReplayPositionKey, encode(journal_.begin()));
  retire_immutable();
}

void WriteBehind::retire_immutable() {
  flush_order_ = std::vector<Memtable::Row*>();  // Unlike `= {}`, this frees the memory.
  committed_.retain(std::exchange(immutable_, Memtable()));
  flush_debt_ = 0;
}

void WriteBehind::check_key(crdt::BytesView key) const {
  CHECK(txn_ != nullptr && key < kReplayPositionKey);
  check_store_key(key);
}

void WriteBehind::set(crdt::BytesView key, const std::optional<crdt::BytesView>& value) {
  const std::size_t rows_before = active_.rows();
  Memtable::Row& row = active_.find_or_add(key, value ? value->size() : 0);
  if (!std::exchange(row.touched, true)) {
    touched_.push_back(&row);
    committed_.save(row, active_.rows() > rows_before);
  }
  active_.assign(row, value);
}

std::optional<crdt::BytesView> WriteBehind::get(crdt::BytesView key) {
  check_key(key);
  const Memtable::Row* row = active_.find(key);
  if (row == nullptr) row = immutable_.find(key);
  return row == nullptr ? get_from_store(key) : row->value();
}

// Reads from the backing store. Callers that number their rows look up one absent key after
// another, so the gap after such a key is cached.
std::optional<crdt::BytesView> WriteBehind::get_from_store(crdt::BytesView key) {
  if (gap_begin_ <= key && key < gap_end_) return std::nullopt;
  const auto value = txn_->get(key);
  if (value || !active_.ascending(key)) return value;
  gap_begin_ = key;
  gap_end_ = kReplayPositionKey;
  txn_->scan(key, kReplayPositionKey, [&](crdt::BytesView next, crdt::BytesView) {
    gap_end_ = next;
    return false;
  });
  if (!store_.reads_ok()) gap_end_.clear();
  return std::nullopt;
}

void WriteBehind::put(crdt::BytesView key, crdt::BytesView value) {
  check_key(key);
  set(key, value);
}

void WriteBehind::put_bulk(crdt::BytesView key, crdt::BytesView value) {
  check_key(key);
  bulk_loading_ = bulk_loading_ || memtable_bytes() <= limits_.memtable_bytes / kBulkLoadDivisor;
  // A row in a memtable would hide the value written to the backing store.
  if (!bulk_loading_ || active_.find(key) != nullptr || immutable_.find(key) != nullptr) {
    return set(key, value);
  }
  if (gap_begin_ <= key && key < gap_end_) gap_end_.clear();
  txn_->put(key, value);
}

void WriteBehind::erase(crdt::BytesView key) {
  check_key(key);
  set(key, std::nullopt);
}

void WriteBehind::scan(crdt::BytesView from, crdt::BytesView to,
                       const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) {
  CHECK(txn_ != nullptr);
  to = end_of(to);
  MergedRows rows(active_.in_order(), flush_order_, from);
  bool wanted = true;
  // Visits the memtables' rows before `key`.
  const auto visit_memtables = [&](crdt::BytesView key) {
    for (; wanted && rows.row() != nullptr && rows.row()->key() < key; rows.next()) {
      if (const auto value = rows.row()->value()) wanted = visit(rows.row()->key(), *value);
    }
    return wanted;
  };
  txn_->scan(from, to, [&](crdt::BytesView key, crdt::BytesView value) {
    if (!visit_memtables(key)) return false;
    // A memtable replaces or erases this row. The next visit_memtables() covers it.
    if (rows.row() != nullptr && rows.row()->key() == key) return true;
    return wanted = visit(key, value);
  });
  if (wanted) visit_memtables(to);
}

std::optional<crdt::Bytes> WriteBehind::last_key(crdt::BytesView from, crdt::BytesView to) {
  CHECK(txn_ != nullptr);
  crdt::BytesView end = end_of(to);
  std::optional<crdt::Bytes> stored = txn_->last_key(from, end);
  while (true) {
    const Memtable::Row* row = last_before(active_.in_order(), end);
    const Memtable::Row* older = last_before(flush_order_, end);
    if (row == nullptr || (older != nullptr && older->key() > row->key())) row = older;
    if (row == nullptr || row->key() < from || (stored && crdt::BytesView(*stored) > row->key()))
      return stored;
    if (row->value()) return crdt::Bytes(row->key());
    // The key is erased, so continue below it.
    end = row->key();
    if (stored == end) stored = txn_->last_key(from, end);
  }
}

}  // namespace node
