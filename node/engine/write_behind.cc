#include "node/engine/write_behind.h"

#include <algorithm>
#include <limits>
#include <stdexcept>
#include <tuple>
#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/planted.h"
#include "node/core/store_key.h"

namespace node {
namespace {

// At two thirds a table begins to move, and while three bytes of it move for each that is added,
// what gathers beside it comes to two ninths: both stay within the limit, and there is room for a
// batch.
constexpr std::size_t kMovedPerAdded = 3;
constexpr std::size_t gathered_max(std::size_t waiting_bytes) { return waiting_bytes / 3 * 2; }

// The same for pages of the journal: half of the limit, and an eighth while the table moves.
constexpr std::uint64_t kPagesPart = 2;
constexpr std::uint64_t kMovingPagesPart = 8;

// A step costs two syncs and the pages above the leaves, however little moves. Between commits few
// commands meet one; a commit that finds much undone takes several milliseconds.
constexpr std::size_t kMovedAhead = 256 << 10;
constexpr std::size_t kMovedLate = 512 << 10;
constexpr std::size_t kMovedAheadPart = 16;  // Of the limit, where that is small.
constexpr std::size_t kMovedLatePart = 8;

// What fills a store leaves the journal out, which would only have it written twice, and takes what
// waits along. With more than this beside it, that would lose its time to gather.
constexpr std::size_t kBesideFilledPart = 20;  // Of the limit.

constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();

std::size_t bytes_of(const Memtable::Row& row) {
  return Memtable::kRowBytes + row.key().size() + row.value().value_or("").size();
}

// The journal is no part of any range.
crdt::BytesView end_of(crdt::BytesView to) {
  return to.empty() ? WriteBehind::kFirstKey : std::min(to, WriteBehind::kFirstKey);
}

// Of rows in the order of their keys, the first at or behind `key`.
auto first_from(const Memtable::Rows& rows, crdt::BytesView key) { return rows.lower_bound(key); }
auto first_from(const std::vector<Memtable::Row*>& rows, crdt::BytesView key) {
  return std::lower_bound(rows.begin(), rows.end(), key, Memtable::Order());
}

// The rows of two tables in the order of their keys: of two with one key, the newer one.
class RowsFrom {
 public:
  RowsFrom(const Memtable::Rows& newer, const std::vector<Memtable::Row*>& older,
           crdt::BytesView from)
      : newer_(first_from(newer, from)),
        newer_end_(newer.end()),
        older_(first_from(older, from)),
        older_end_(older.end()) {}

  // nullptr behind the last one.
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

// The last row before `end`; nullptr where there is none.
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
  // It could not be written: what waits can go on waiting, and be read.
  if (!loaded_) {
    if (const auto read = load(); !read) return read;
  }
  opened_ = true;
  return {};
}

bool WriteBehind::check_journal() {
  CHECK(opened_ && txn_ == nullptr);
  if (loaded_ || load()) {
    const auto sound = journal_.is_sound();
    if (!sound || !*sound) replace_journal();
  }
  return !std::exchange(corruption_found_, false);
}

// A flush is atomic and leaves the bad file behind, so a repair in place is the second choice.
void WriteBehind::replace_journal() {
  corruption_found_ = true;
  if (!store_.refusal()) {
    const bool anew = std::exchange(anew_, true);
    txn_ = &store_.begin();
    const auto flushed = commit_directly();
    if (flushed) return;
    direct_ = true;
    // Later commits must not depend on space for a second journal.
    if (flushed.error().kind == CommitFailure::kDiskFull) anew_ = anew;
  }
  std::ignore = load();  // If this fails, begin() tries again.
}

crdt::Result<void> WriteBehind::load() {
  retire_moved();
  committed_.retain(std::exchange(gathers_, Memtable()));
  touched_.clear();
  void_end_.clear();
  loaded_ = false;
  const auto place = read_place();
  if (!place) return place.error();
  if (*place) {
    if (const auto replayed = replay_or_repair(**place); !replayed) return replayed;
  } else {
    journal_.forget();
    direct_ = anew_ = true;
  }
  note_committed();
  loaded_ = true;
  return {};
}

crdt::Result<void> WriteBehind::replay_or_repair(const Journal::Place& begin) {
  Memtable rows;
  const auto replayed =
      journal_.replay(begin, [&](crdt::BytesView key, const std::optional<crdt::BytesView>& value) {
        rows.set(key, value);
      });
  // False at startup, and after a flush that reported an error but took effect.
  const bool in_memory =
      begin.identity == committed_end_.identity && begin.seq <= committed_end_.seq;
  if (!in_memory || (replayed && journal_.end().seq >= committed_end_.seq)) {
    if (replayed) gathers_ = std::move(rows);
    return replayed;
  }
  corruption_found_ = true;
  rows = {};
  gathers_ = committed_.rebuild();
  if (!journal_.repair(begin, committed_end_, gathers_)) direct_ = anew_ = true;
  return {};
}

void WriteBehind::note_committed() {
  committed_.clear();
  committed_end_ = journal_.end();
}

// A commit ends it although nothing was written: it alone tells whether a read failed.
crdt::Result<std::optional<Journal::Place>> WriteBehind::read_place() {
  txn_ = &store_.begin();
  const auto stored = txn_->get(kFirstKey);
  std::optional<crdt::Result<Journal::Place>> place;
  if (stored) place = decode_place(*stored);
  if (const auto read = end_transaction(); !read) return crdt::Error(read.error().message);
  if (!place) return std::optional<Journal::Place>();
  if (!*place) return place->error();
  return std::optional(**place);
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
  // Only what is durable may move, so not between here and the commit.
  if (moves_.empty() && enough_waits()) begin_moving();
  txn_ = &store_.begin();
  fills_ = false;
  return *this;
}

boost::system::result<void, CommitError> WriteBehind::commit() {
  CHECK(txn_ != nullptr);
  const bool writes = fills_ || !touched_.empty();
  auto committed = writes ? commit_touched() : end_transaction();
  loaded_ = committed.has_value();
  if (writes && committed) ++commits_;
  direct_ = direct_ || !committed;
  return committed;
}

void WriteBehind::abort() {
  CHECK(txn_ != nullptr);
  txn_ = nullptr;
  if (!touched_.empty()) loaded_ = false;
  store_.abort();
}

boost::system::result<void, CommitError> WriteBehind::work_ahead() {
  CHECK(txn_ == nullptr);
  const std::size_t enough = std::min(kMovedAhead, limits_.waiting_bytes / kMovedAheadPart);
  const bool due = loaded_ && !direct_ && !moves_.empty() && move_due_ >= enough;
  if (due && !store_.refusal()) {
    txn_ = &store_.begin();
    move_rows(std::exchange(move_due_, 0));
    auto moved = end_transaction();
    loaded_ = moved.has_value();
    direct_ = !loaded_;
    if (!moved) return moved;
    committed_.release_tables();
  }
  journal_.fill_ahead();
  return {};
}

boost::system::result<void, CommitError> WriteBehind::commit_touched() {
  if (auto refused = store_.refusal()) {
    txn_ = nullptr;
    store_.abort();
    return *std::move(refused);
  }
  if (direct_ || fills_) {
    touched_.clear();
    return commit_directly();
  }
  const std::size_t bytes = collect_batch();
  if (!fits(batch_.pages())) return commit_directly();
  move_due(bytes, batch_.pages());
  if (!fits(batch_.pages())) return commit_directly();
  if (auto moved = end_transaction(); !moved) return moved;
  committed_.release_tables();
  auto appended = journal_.append(batch_);
  anew_ = !appended;
  if (appended) note_committed();
  return appended;
}

// Everything goes to its place, and what the journal holds is superfluous.
boost::system::result<void, CommitError> WriteBehind::commit_directly() {
  if (!moves_.empty()) move_rows(kAll);
  begin_moving();
  move_rows(kAll);
  if (anew_) {
    const auto begun = journal_.begin_anew();
    if (!begun) {
      txn_ = nullptr;
      store_.abort();
      return begun;
    }
  } else {
    // Who reads beside this one sees by the place that there was a commit
    // (node/disk/store_reader.h).
    journal_.move_on();
  }
  txn_->put(kFirstKey, encode(journal_.begin()));
  auto committed = end_transaction();
  if (!committed) {
    // Without room nothing was written. After any other failure the store may say so later.
    if (committed.error().kind == CommitFailure::kDiskFull) journal_.give_up();
    return committed;
  }
  direct_ = anew_ = false;
  journal_.end_former();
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
  return waiting_bytes() <= limits_.waiting_bytes &&
         journal_.pages() + more_pages <= journal_pages_max();
}

bool WriteBehind::enough_waits() const {
  return gathers_.bytes() > gathered_max(limits_.waiting_bytes) ||
         journal_.pages() > journal_pages_max() / kPagesPart;
}

void WriteBehind::begin_moving() {
  CHECK(moves_.empty());
  moves_ = std::exchange(gathers_, Memtable());
  // About as many rows will come as came. Of what was too large to wait, not.
  if (moves_.bytes() <= limits_.waiting_bytes) gathers_.reserve_as(moves_);
  moving_ = moves_.list();
  moved_ = 0;
  moves_end_ = journal_.end();
}

void WriteBehind::move_due(std::size_t bytes_added, std::uint64_t pages_added) {
  if (moves_.empty()) return;
  move_due_ += kMovedPerAdded * bytes_added +
               pages_added * (moves_.bytes() * kMovingPagesPart / journal_pages_max() + 1);
  if (move_due_ < std::min(kMovedLate, limits_.waiting_bytes / kMovedLatePart)) return;
  move_rows(std::exchange(move_due_, 0));
}

void WriteBehind::move_rows(std::size_t bytes) {
  void_end_.clear();
  if (moves_.empty()) return end_moving();
  for (std::size_t moved = 0; moved_ < moving_.size() && moved < bytes; ++moved_) {
    const Memtable::Row& row = *moving_[moved_];
    if (const auto value = row.value()) {
      txn_->put(row.key(), *value);
    } else {
      txn_->erase(row.key());
    }
    moved += bytes_of(row);
  }
  if (moved_ == moving_.size()) end_moving();
}

// All that waited when it began to move is in its place.
void WriteBehind::end_moving() {
  const bool early = crdt::planted(crdt::Bug::kJournalTrimmedEarly);
  journal_.trim(early ? journal_.end() : moves_end_);
  txn_->put(kFirstKey, encode(journal_.begin()));
  retire_moved();
}

void WriteBehind::retire_moved() {
  moving_ = std::vector<Memtable::Row*>();  // Gives its room back, which {} would not.
  committed_.retain(std::exchange(moves_, Memtable()));
  move_due_ = 0;
}

void WriteBehind::check_key(crdt::BytesView key) const {
  CHECK(txn_ != nullptr && key < kFirstKey);
  check_store_key(key);
}

void WriteBehind::set(crdt::BytesView key, const std::optional<crdt::BytesView>& value) {
  const std::size_t rows_before = gathers_.rows();
  Memtable::Row& row = gathers_.find_or_add(key, value ? value->size() : 0);
  if (!std::exchange(row.touched, true)) {
    touched_.push_back(&row);
    committed_.save(row, gathers_.rows() > rows_before);
  }
  gathers_.assign(row, value);
}

std::optional<crdt::BytesView> WriteBehind::get(crdt::BytesView key) {
  check_key(key);
  const Memtable::Row* row = gathers_.find(key);
  if (row == nullptr) row = moves_.find(key);
  return row == nullptr ? placed(key) : row->value();
}

// What lies in the store behind. Whoever numbers rows asks for one new key after another: what is
// known to hold none of them need not be searched again.
std::optional<crdt::BytesView> WriteBehind::placed(crdt::BytesView key) {
  if (void_begin_ <= key && key < void_end_) return std::nullopt;
  const auto value = txn_->get(key);
  if (value || !gathers_.rises(key)) return value;
  void_begin_ = key;
  void_end_ = kFirstKey;
  txn_->scan(key, kFirstKey, [&](crdt::BytesView next, crdt::BytesView) {
    void_end_ = next;
    return false;
  });
  if (!store_.sound()) void_end_.clear();
  return std::nullopt;
}

void WriteBehind::put(crdt::BytesView key, crdt::BytesView value) {
  check_key(key);
  set(key, value);
}

void WriteBehind::fill(crdt::BytesView key, crdt::BytesView value) {
  check_key(key);
  fills_ = fills_ || waiting_bytes() <= limits_.waiting_bytes / kBesideFilledPart;
  // What waits is newer than what lies in its place.
  if (!fills_ || gathers_.find(key) != nullptr || moves_.find(key) != nullptr) {
    return set(key, value);
  }
  if (void_begin_ <= key && key < void_end_) void_end_.clear();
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
  RowsFrom rows(gathers_.in_order(), moving_, from);
  bool wanted = true;
  // Visits what waits before `key`.
  const auto visit_waiting = [&](crdt::BytesView key) {
    for (; wanted && rows.row() != nullptr && rows.row()->key() < key; rows.next()) {
      if (const auto value = rows.row()->value()) wanted = visit(rows.row()->key(), *value);
    }
    return wanted;
  };
  txn_->scan(from, to, [&](crdt::BytesView key, crdt::BytesView value) {
    if (!visit_waiting(key)) return false;
    // Replaced or gone: the change is visited before the next key.
    if (rows.row() != nullptr && rows.row()->key() == key) return true;
    return wanted = visit(key, value);
  });
  if (wanted) visit_waiting(to);
}

std::optional<crdt::Bytes> WriteBehind::last_key(crdt::BytesView from, crdt::BytesView to) {
  CHECK(txn_ != nullptr);
  crdt::BytesView end = end_of(to);
  std::optional<crdt::Bytes> stored = txn_->last_key(from, end);
  while (true) {
    const Memtable::Row* row = last_before(gathers_.in_order(), end);
    const Memtable::Row* older = last_before(moving_, end);
    if (row == nullptr || (older != nullptr && older->key() > row->key())) row = older;
    if (row == nullptr || row->key() < from || (stored && crdt::BytesView(*stored) > row->key()))
      return stored;
    if (row->value()) return crdt::Bytes(row->key());
    // Gone: what is stored under it does not count.
    end = row->key();
    if (stored == end) stored = txn_->last_key(from, end);
  }
}

}  // namespace node
