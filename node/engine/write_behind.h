// WriteBehind: a Store in front of another one, so that a commit is one write in one place.
//
// A commit appends what it changed to a journal beside the store (node/engine/journal.h), and that
// is what makes it durable. The changes themselves wait in memory, where later ones replace them.
// When enough of them wait, they stop growing and move to their own places in the order of keys,
// in steps of many pages, while later changes gather in a table of their own: what lies on one
// page is written together, and most commits do not touch the store behind at all.
//
// Shape    two tables: changes gather in one, the other one moves. Reads see the first, then the
//          second, then the store. When all of a table has moved, the pages of the journal that it
//          came from are superfluous: the step that moved the last of it also says so, in the row
//          kReplayPositionKey, where replaying begins. Only what earlier commits made durable
//          moves.
// Size     after a commit at most Limits::memtable_bytes wait, and the journal has at most
//          Limits::journal_pages pages. Moving begins early and is quick enough to end before
//          either is reached; a commit that is too large for that, or fills a store, brings
//          everything to its place at once and leaves the journal out, and so does open(). Where
//          open() cannot write, and after a failed commit, as much waits as the journal holds.
// Laws     the same as the store behind it: tests/node/disk/store_contract_test.cc runs both.
// Errors   after a failed commit, or an abort that took changes back, the waiting changes are read
//          from the journal anew. If the journal has lost committed batches, they are rebuilt from
//          memory and the journal is repaired. Where the journal could not be written, the next
//          commit leaves it out and begins another one. What the store behind would refuse is
//          refused although the journal has room. begin() throws where the store's does, and where
//          the store cannot be read then.
// Source   what waits is C0 and the store is C1 of O'Neil, Cheng, Gawlick, O'Neil: "The
//          Log-Structured Merge-Tree", Acta Informatica 33 (1996); a table that takes no more
//          changes and moves is LevelDB's immutable memtable.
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
  // Where replaying begins lies here: no key of a store's user is at or behind it.
  static constexpr crdt::BytesView kReplayPositionKey = "\xff";

  struct Limits {
    // Some ten thousand commands: enough for a page to gather many of its changes before it is
    // written, and bearable beside the rest of the process. What Memtable::bytes counts.
    std::size_t memtable_bytes = std::size_t{10} << 20;

    // Reached where commits are small: each takes a page at least. Replayed in a fraction of a
    // second. No more than the storage has.
    std::uint64_t journal_pages = 8'192;
  };

  // REQUIRES that the storage is used with this store alone, and journal_pages > 0.
  WriteBehind(Store& store, JournalStorage& storage, Limits limits);

  // Reads the journal; an Error where it is damaged. Throws what the store's begin() throws.
  // REQUIRES it to have succeeded before the first begin().
  [[nodiscard]] crdt::Result<void> open();

  // Verifies the journal, which takes a few milliseconds. If it is corrupt, flushes the memtables
  // and starts a new journal, or else repairs it in place. Returns false if corruption was found
  // now or since the last call. REQUIRES no open transaction.
  [[nodiscard]] bool check_journal();

  // No key may be at or behind kReplayPositionKey.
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
  [[nodiscard]] std::uint64_t commits() const { return commits_; }  // That wrote and succeeded.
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

  // How many bytes of tables the batch takes.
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
  crdt::Transaction* txn_ = nullptr;  // Of the store behind, while one is open.
  bool opened_ = false;
  bool loaded_ = false;  // The tables and the journal are as the last good commit left them.
  bool bypass_journal_ = false;  // The last commit failed: the next one leaves the journal out.
  bool needs_new_journal_ =
      false;  // And begins another one: there is none, or it could not be written.
  bool corruption_found_ = false;  // Since the last check_journal().

  Journal journal_;
  Journal::Position
      committed_end_;  // The journal's end after the last successful commit or replay.
  CommittedRows committed_;
  Journal::Batch batch_;  // Empty between commits; keeps its room.
  Memtable active_;
  Memtable immutable_;
  std::vector<Memtable::Row*> flush_order_;  // The rows of immutable_ in the order of their keys,
  std::size_t flushed_rows_ = 0;             // and how many of them are in their places.
  Journal::Position immutable_end_;  // All of immutable_ came from pages of the journal before it.
  std::size_t flush_debt_ = 0;       // Bytes that should have moved since the last step.
  crdt::Bytes gap_begin_;            // The store behind has no row from here
  crdt::Bytes gap_end_;              // to before this key.
  std::uint64_t commits_ = 0;
  std::vector<Memtable::Row*> touched_;  // By the open transaction, each once.
  bool bulk_loading_ = false;            // It has brought rows to their places: see fill().
};

}  // namespace node
