// A Store in front of another one, which turns a commit into one sequential write and one sync.
//
// A commit is made durable by appending its changes to a journal (node/engine/journal.h). The
// changes also collect in the active memtable. When that is full, it becomes the immutable
// memtable, and is flushed to the backing store in key order, in steps of many pages. Most commits
// therefore do not touch the backing store. This is a two-level LSM tree (O'Neil, Cheng, Gawlick,
// O'Neil: "The Log-Structured Merge-Tree", Acta Informatica 33, 1996) with LevelDB's memtables.
//
// 1. Reads check the active memtable, then the immutable one, then the backing store.
// 2. Only changes that earlier commits made durable are flushed in steps.
// 3. The last step of a flush advances the replay position in the same transaction.
// 4. The Limits hold after each commit. A flush starts early enough to finish before it reaches
//    them. A commit that would exceed them, or a bulk load, flushes everything at once and bypasses
//    the journal. open() does the same if the journal exceeds them. If it cannot write, and after a
//    failed commit, the memtables hold the whole journal.
// 5. It behaves like the backing store: tests/node/disk/store_contract_test.cc runs on both.
//
// After a failed commit, or an abort with writes, the memtables are reloaded from the journal. If
// the journal has lost committed batches, they are rebuilt from memory and the journal is repaired.
// After a failed journal write, the next commit bypasses the journal and starts a new one. A commit
// that the backing store would refuse is refused even if the journal has room. begin() throws if
// the backing store's begin() does, or if reloading fails.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "node/core/store.h"
#include "node/engine/committed_rows.h"
#include "node/engine/journal.h"
#include "node/engine/memtable.h"

namespace node {

class WriteBehind final : public Store, private crdt::Transaction {
 public:
  // The row that holds the journal's replay position. All other keys must sort before it.
  static constexpr crdt::BytesView kReplayPositionKey = "\xff";

  struct Limits {
    // The sum of Memtable::bytes(). Tens of thousands of commands: enough to combine many writes to
    // one LMDB page, and small relative to the rest of the process.
    std::size_t memtable_bytes = std::size_t{10} << 20;

    // Small commits reach this first, because each takes at least a page. Replay takes a fraction
    // of a second. The size of the storage caps it.
    std::uint64_t journal_pages = 8'192;
  };

  // REQUIRES that `storage` is used only with this store, and limits.journal_pages > 0.
  WriteBehind(Store& store, JournalStorage& storage, Limits limits);

  // Replays the journal, and fails if it is corrupt. Throws what the backing store's begin()
  // throws. It must succeed before the first begin().
  [[nodiscard]] crdt::Result<void> open();

  // Verifies the journal, which takes a few milliseconds. If it is corrupt, flushes the memtables
  // and starts a new journal, or else repairs it in place. Returns false if corruption was found
  // now or since the last call. REQUIRES no open transaction.
  [[nodiscard]] bool check_journal();

  // All keys must sort before kReplayPositionKey.
  crdt::Transaction& begin() override;
  [[nodiscard]] boost::system::result<void, CommitError> commit() override;
  void abort() override;
  [[nodiscard]] boost::system::result<void, CommitError> do_idle_work() override;
  [[nodiscard]] StoreSize size() const override { return store_.size(); }
  [[nodiscard]] bool reads_ok() const override { return store_.reads_ok(); }
  [[nodiscard]] std::optional<CommitError> why_unwritable() const override {
    return store_.why_unwritable();
  }

  [[nodiscard]] std::size_t memtable_bytes() const { return active_.bytes() + immutable_.bytes(); }
  [[nodiscard]] std::uint64_t journal_pages() const { return journal_.pages(); }
  [[nodiscard]] std::uint64_t commits() const { return commits_; }  // Successful ones with writes.
  [[nodiscard]] const Journal::Position& journal_begin() const { return journal_.begin(); }
  [[nodiscard]] const Journal::Position& journal_end() const { return journal_.end(); }

 private:
  std::optional<crdt::BytesView> get(crdt::BytesView key) override;
  void put(crdt::BytesView key, crdt::BytesView value) override;
  void erase(crdt::BytesView key) override;
  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override;
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override;
  void put_bulk(crdt::BytesView key, crdt::BytesView value) override;

  [[nodiscard]] crdt::Result<void> load();
  [[nodiscard]] crdt::Result<void> replay_or_repair(const Journal::Position& begin);
  void replace_journal();
  [[nodiscard]] crdt::Result<std::optional<Journal::Position>> read_replay_position();
  [[nodiscard]] boost::system::result<void, CommitError> commit_touched();
  [[nodiscard]] boost::system::result<void, CommitError> commit_directly();
  [[nodiscard]] boost::system::result<void, CommitError> end_transaction();

  [[nodiscard]] std::optional<crdt::BytesView> get_from_store(crdt::BytesView key);
  void check_key(crdt::BytesView key) const;
  void set(crdt::BytesView key, const std::optional<crdt::BytesView>& value);

  // Copies the transaction's changes into batch_. Returns their size in the memtable.
  [[nodiscard]] std::size_t collect_batch();
  [[nodiscard]] std::uint64_t journal_pages_max() const {
    return std::min(limits_.journal_pages, journal_.pages() + journal_.room());
  }
  [[nodiscard]] bool fits(std::uint64_t more_pages) const;
  [[nodiscard]] bool should_flush() const;
  void begin_flush();
  void flush_if_due(std::size_t bytes_added, std::uint64_t pages_added);
  void flush_rows(std::size_t bytes);
  void end_flush();
  void retire_immutable();
  void note_committed();

  Store& store_;
  Limits limits_;
  crdt::Transaction* txn_ = nullptr;  // The backing store's transaction, while one is open.
  bool opened_ = false;
  bool loaded_ = false;  // The memtables and the journal match the last successful commit.
  // The next commit flushes everything instead of appending. Set after a failed commit.
  bool bypass_journal_ = false;
  // The next commit also starts a new journal, because there is none or a write to it failed.
  bool needs_new_journal_ = false;
  bool corruption_found_ = false;  // Since the last check_journal().

  Journal journal_;
  // The journal's end after the last successful commit or replay.
  Journal::Position committed_end_;
  CommittedRows committed_;
  Journal::Batch batch_;  // Reused by each commit.
  Memtable active_;
  Memtable immutable_;
  std::vector<Memtable::Row*> flush_order_;  // The rows of immutable_ in key order.
  std::size_t flushed_rows_ = 0;             // How many rows of flush_order_ are flushed.
  Journal::Position immutable_end_;  // The journal's end when immutable_ stopped taking writes.
  std::size_t flush_debt_ = 0;       // The bytes that the next flush step must write.
  crdt::Bytes gap_begin_;  // The backing store is known to have no key in [gap_begin_, gap_end_).
  crdt::Bytes gap_end_;
  std::uint64_t commits_ = 0;
  std::vector<Memtable::Row*> touched_;  // The rows that the open transaction wrote, each once.
  bool bulk_loading_ = false;  // The open transaction has written directly to the backing store.
};

}  // namespace node
