// Journal: the redo log of a WriteBehind store, in pages beside the store.
//
// Shape    page `seq` lies at slot seq % pages(): a ring. A batch, one transaction's changes,
//          fills whole pages, the last one padded, so that no page is written twice. A page is
//            identity, seq, chain (8 bytes each)    whose it is; what it follows
//            flags (1), size (2)                     whether a batch begins and ends here
//            bytes of the batch, zeros, checksum (8)
//          where the chain is the checksum of the page before it. A change is a byte that says
//          whether it puts or erases, what its key shares with the one before it in the batch, the
//          rest of the key, and the value: lengths as varints.
//          Where replaying begins, a Place, is kept in the store itself: it moves in the very
//          commit that made the pages before it superfluous.
// Laws     what is replayed is what was appended and not trimmed, oldest first, whole batches
//          only. Replaying a change that reached its place long ago is harmless: the newest value
//          of each key that is replayed at all comes last.
// Errors   a batch at the end that is not whole was cut short by a crash before it was
//          acknowledged: it is dropped, and the chain keeps its remains from ever continuing
//          another one. A page that makes no sense before a batch that does is damage. So a disk
//          that spoils the very last batch goes unseen here; peers miss it
//          (crdt/repository/keyspace.h, "k").
// Source   the chain is that of SQLite's write-ahead log (sqlite.org/fileformat2.html, 4.2).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>

#include "crdt/base/bytes.h"
#include "crdt/base/result.h"
#include "node/engine/journal_storage.h"
#include "node/engine/memtable.h"

namespace node {

class Journal {
 public:
  struct Position {
    std::uint64_t identity = 0;  // Of the storage's run.
    std::uint64_t seq = 0;       // Of the next page.
    std::uint64_t chain = 0;     // Of that page.

    bool operator==(const Position&) const = default;
  };

  // What a batch consists of: a key, and its new value or that it is gone.
  using Visit = std::function<void(crdt::BytesView key, std::optional<crdt::BytesView> value)>;

  class Batch {
   public:
    void add(crdt::BytesView key, const std::optional<crdt::BytesView>& value);
    [[nodiscard]] std::uint64_t pages() const;
    void clear();  // Keeps its room.

   private:
    friend class Journal;

    crdt::Bytes bytes_;
    crdt::Bytes key_;  // The last one.
  };

  explicit Journal(JournalStorage& storage) : storage_(storage) {}

  // Forgets what it knows, reads from `begin` on and calls `visit` for each change of each batch.
  // After an Error, `visit` has seen a part of them.
  [[nodiscard]] crdt::Result<void> replay(const Position& begin, const Visit& visit);

  // Whether every page still is as it was appended.
  [[nodiscard]] crdt::Result<bool> verify() const;

  // Rewrites a corrupt journal in place, without new disk space. [begin, end) are the pages that
  // were appended, and `rows` is the result of replaying them. After an error the journal covers
  // [begin, end) and must not be appended to.
  //
  // 1. Intact batches before the corruption stay. One batch of missing rows replaces the rest.
  // 2. Nothing is overwritten after a read error, because the pages may be intact.
  // 3. After a crash, replay() has the result that it had before the repair, or returns all rows.
  [[nodiscard]] crdt::Result<void> repair(const Position& begin, const Position& end,
                                          Memtable& rows);

  // As if nothing was ever read or begun: whose journal it was is none of this store's any more.
  void reset();

  // Durable when it returns. After an error nobody knows what of it is: create_file(). REQUIRES
  // room for it.
  [[nodiscard]] boost::system::result<void, CommitError> append(const Batch& batch);

  // An empty one in a run of its own. Those before it are still there: remove_old_files(), once the
  // store says durably where this one begins; remove_new_file(), where it is sure that the store
  // never will.
  [[nodiscard]] boost::system::result<void, CommitError> create_file();
  void remove_old_files();
  void remove_new_file();

  void zero_ahead() { storage_.zero_ahead(); }

  // What was appended is superfluous, and so is the place: no later one is equal to it. REQUIRES
  // pages() == 0.
  void advance_position();

  // Pages before `position` may be written over. REQUIRES a place at which a batch ended.
  void trim(const Position& position) { begin_ = position; }

  [[nodiscard]] const Position& begin() const { return begin_; }
  [[nodiscard]] const Position& end() const { return end_; }
  [[nodiscard]] std::uint64_t pages() const { return end_.seq - begin_.seq; }
  [[nodiscard]] std::uint64_t room() const { return storage_.pages() - pages(); }

 private:
  // Visits the whole batches from end_ on, and advances end_ past them. Returns the place of the
  // first page that does not continue the journal.
  [[nodiscard]] crdt::Result<Position> read_batches(const Visit& visit);
  // Returns the batch as `count` pages that start at end_, and advances end_. The result is valid
  // until the next call. REQUIRES count >= batch.pages().
  [[nodiscard]] crdt::BytesView encode_pages(const Batch& batch, std::uint64_t count);
  [[nodiscard]] boost::system::result<void, CommitError> write(std::uint64_t seq,
                                                               crdt::BytesView pages);
  [[nodiscard]] crdt::Result<void> rewrite_until(std::uint64_t end_seq, Memtable& rows);
  [[nodiscard]] crdt::Result<bool> has_batch_after_end() const;

  JournalStorage& storage_;
  Position begin_;
  Position end_;
  bool file_is_new_ = false;   // create_file() was the last to say which run it is,
  bool has_old_file_ = false;  // and there was one of this store before.
  crdt::Bytes page_buffer_;    // The last batch; keeps its room.
};

// As it is kept in the store; the inverse finds damage.
[[nodiscard]] crdt::Bytes encode(const Journal::Position& position);
[[nodiscard]] crdt::Result<Journal::Position> decode_position(crdt::BytesView bytes);

}  // namespace node
