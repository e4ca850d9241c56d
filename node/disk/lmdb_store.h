// A Store in one LMDB environment. Not thread-safe. A view is valid until the next write.
//
// The directory holds LMDB's data.mdb and lock.mdb, and the DirLock's file. All keys are in the
// main database, where a commit dirties the fewest pages. Two metadata keys start with a zero byte:
// the StoreMarker, and the identity of the data file, which reveals a copied store.
//
// data.mdb is created atomically with its marker (node/disk/lmdb_create.h). A missing file
// therefore means a new store. An empty file, or one without the marker, has lost data or belongs
// to another program, and is never adopted.
//
// The map is sparse address space and doubles when it is full. Commits are refused below the disk
// reserve, which leaves room for LMDB and for an operator's cleanup.
//
// A failed put makes commit() fail. LMDB cannot continue after an I/O error, so after a failed
// commit the environment is closed, checked and reopened. A corrupt file is quarantined if
// Options::on_quarantine is set. begin() throws if the store cannot be reopened.
#pragma once

#include <lmdb.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "node/core/store.h"
#include "node/os/dir_lock.h"

namespace node {

class LmdbStore final : public Store, private crdt::Transaction {
 public:
  struct Options {
    std::string dir;
    std::string cluster;  // A store that belongs to another cluster or node is refused.
    std::string node;
    // Address space, not disk space. Far above the size of a real store.
    std::uint64_t map_bytes = std::uint64_t{64} << 30;
    // Enough for the pages of many batches and for an operator's tools to still write.
    std::uint64_t disk_reserve_bytes = std::uint64_t{64} << 20;
    // If set, a corrupt store is quarantined: its file is renamed, and an empty store takes its
    // place and resyncs from other peers. The callback gets a log message. If unset, a corrupt
    // store is refused. Leave it unset if there is no other peer.
    std::function<void(const std::string& text)> on_quarantine;
  };

  [[nodiscard]] static crdt::Result<std::unique_ptr<LmdbStore>> open(const Options& options);
  // Whether data.mdb is a copy of the file that was last adopted. A reboot, or a move within the
  // file system, does not count as a copy.
  [[nodiscard]] bool copied() const { return copied_; }
  // Records the current file as the original, which clears copied(). REQUIRES no open transaction.
  [[nodiscard]] crdt::Result<void> adopt_file();
  // Renames the store's files and starts an empty store. `reason` is a clause for the log message.
  // REQUIRES Options::on_quarantine, and no open transaction.
  [[nodiscard]] crdt::Result<void> quarantine(const std::string& reason);
  // Returns advice for an operator with a corrupt store in `dir`, as the last clause of a message.
  [[nodiscard]] static std::string recovery_advice(const std::string& dir);
  void set_disk_reserve(std::uint64_t bytes) { options_.disk_reserve_bytes = bytes; }
  ~LmdbStore() override;

  LmdbStore(const LmdbStore&) = delete;
  LmdbStore& operator=(const LmdbStore&) = delete;

  crdt::Transaction& begin() override;
  [[nodiscard]] boost::system::result<void, CommitError> commit() override;
  void abort() override;
  [[nodiscard]] StoreSize size() const override;
  [[nodiscard]] bool reads_ok() const override { return failure_ == 0; }
  [[nodiscard]] std::optional<CommitError> why_unwritable() const override;

 private:
  LmdbStore(const Options& options, DirLock lock) : options_(options), lock_(std::move(lock)) {}

  std::optional<crdt::BytesView> get(crdt::BytesView key) override;
  void put(crdt::BytesView key, crdt::BytesView value) override;
  void erase(crdt::BytesView key) override;
  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override;
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override;

  [[nodiscard]] std::string data_file() const { return options_.dir + "/data.mdb"; }
  [[nodiscard]] crdt::Result<void> create_if_missing();
  // Checks the file, then opens it. Quarantines a corrupt file if the options allow that.
  [[nodiscard]] crdt::Result<void> open_file();
  [[nodiscard]] crdt::Result<void> open_environment();
  [[nodiscard]] crdt::Result<void> check_marker();
  // These access a metadata row in a separate transaction. read_metadata() returns LMDB's code.
  [[nodiscard]] int read_metadata(crdt::BytesView metadata_key, crdt::Bytes& row) const;
  [[nodiscard]] crdt::Result<void> write_metadata(crdt::BytesView metadata_key,
                                                  crdt::BytesView row);
  void check_file();
  [[nodiscard]] crdt::Error explain(int code) const;
  [[nodiscard]] std::uint64_t disk_free_bytes() const;
  [[nodiscard]] CommitError recover(int code);
  void close_environment();
  void end_transaction();
  template <class Write>
  void change(crdt::BytesView key, const Write& write);
  [[nodiscard]] MDB_cursor* acquire_cursor();
  void release_cursor(MDB_cursor* cursor);
  void note_error(int code);

  Options options_;
  DirLock lock_;
  MDB_env* environment_ = nullptr;
  MDB_dbi database_ = 0;
  MDB_txn* transaction_ = nullptr;
  MDB_cursor* spare_cursor_ = nullptr;  // Reused within a transaction. Nested scans open more.
  int failure_ = 0;          // The code of the first failed call in the open transaction.
  int corrupt_commits_ = 0;  // Consecutive commits in which LMDB reported corruption.
  bool dirty_ = false;
  bool copied_ = false;
  std::uint64_t commits_ = 0;
};

}  // namespace node
