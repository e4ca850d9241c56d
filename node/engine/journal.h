// The write-ahead log of a WriteBehind store: a ring of pages, with page `seq` in slot seq %
// pages(). docs/design/storage.md has the page format.
//
// A batch holds one transaction's changes. It fills whole pages, so no page is written twice. Each
// page has the journal's identity, its sequence number and a `chain`: the checksum of the previous
// page, as in SQLite's write-ahead log (sqlite.org/fileformat2.html, 4.2). A change is a kind byte
// (put or erase), the length of the prefix shared with the previous key, the rest of the key, and
// the value. Lengths are varints.
//
// 1. The Position at which replay starts is kept in the store. It advances in the same commit that
//    makes the earlier pages obsolete.
// 2. Replay returns the complete batches that were appended and not trimmed, oldest first.
//    Replaying a change that is already flushed is harmless, because each key's newest value comes
//    last.
// 3. An incomplete last batch is a torn write that was never acknowledged, and is dropped. The
//    chain keeps its pages from being read as part of a later batch.
// 4. An invalid page before a later batch is corruption.
// 5. Corruption of the last batch therefore looks like a torn write. Only other peers can reveal
//    the loss (see "k" in crdt/repository/keyspace.h).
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
    std::uint64_t identity = 0;  // Identifies the journal file.
    std::uint64_t seq = 0;       // The sequence number of the next page.
    std::uint64_t chain = 0;     // The checksum of the page before it.

    bool operator==(const Position&) const = default;
  };

  // Receives one change: a key and its new value, or no value if the key was erased.
  using Visit = std::function<void(crdt::BytesView key, std::optional<crdt::BytesView> value)>;

  class Batch {
   public:
    void add(crdt::BytesView key, const std::optional<crdt::BytesView>& value);
    [[nodiscard]] std::uint64_t pages() const;
    void clear();  // Keeps the capacity.

   private:
    friend class Journal;

    crdt::Bytes bytes_;
    crdt::Bytes key_;  // The last key added.
  };

  explicit Journal(JournalStorage& storage) : storage_(storage) {}

  // Resets the journal, reads it from `begin`, and calls `visit` for each change. After an error,
  // `visit` may have seen some of the changes.
  [[nodiscard]] crdt::Result<void> replay(const Position& begin, const Visit& visit);

  // Rereads the live pages, and returns whether all are intact.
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

  // Detaches from the current file, and will not remove it later.
  void reset();

  // Writes and syncs the batch. After an error, any part of it may be durable, and the caller must
  // call create_file(). REQUIRES batch.pages() <= room().
  [[nodiscard]] boost::system::result<void, CommitError> append(const Batch& batch);

  // Switches to a new, empty file, and keeps the old ones. Call remove_old_files() once the store
  // durably names the new file, or remove_new_file() if it certainly never will.
  [[nodiscard]] boost::system::result<void, CommitError> create_file();
  void remove_old_files();
  void remove_new_file();

  void zero_ahead() { storage_.zero_ahead(); }

  // Skips one page, so that the replay position differs from all earlier ones. REQUIRES pages() ==
  // 0.
  void advance_position();

  // Allows the pages before `position` to be overwritten. REQUIRES the end of a batch.
  void trim(const Position& position) { begin_ = position; }

  [[nodiscard]] const Position& begin() const { return begin_; }
  [[nodiscard]] const Position& end() const { return end_; }
  [[nodiscard]] std::uint64_t pages() const { return end_.seq - begin_.seq; }
  [[nodiscard]] std::uint64_t room() const { return storage_.pages() - pages(); }

 private:
  // Visits the complete batches from end_ on, and advances end_ past them. Returns the position of
  // the first page that does not continue the journal.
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
  bool file_is_new_ = false;   // The store does not name the file from create_file() yet.
  bool has_old_file_ = false;  // That file replaces an earlier one.
  crdt::Bytes page_buffer_;    // The pages of the last batch. Reused.
};

// The stored form has a checksum, so decoding detects corruption.
[[nodiscard]] crdt::Bytes encode(const Journal::Position& position);
[[nodiscard]] crdt::Result<Journal::Position> decode_position(crdt::BytesView bytes);

}  // namespace node
