// A read-only Store that shows an LMDB store as of one commit. The peer may be running. Not
// thread-safe.
//
// LMDB keeps a commit's pages while any process reads them, so the snapshot is consistent. It lacks
// the changes that are still in the journal; node/disk/store_reader.h adds those.
//
// While a snapshot is open, the peer cannot reuse freed pages, and the data file grows by what it
// writes. If the reader is killed, the peer or the next snapshot releases its slot. open() fails if
// the directory has no store, or the store of another program.
#pragma once

#include <lmdb.h>

#include <memory>
#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "node/core/store.h"
#include "node/disk/store_marker.h"

namespace node {

class LmdbSnapshot final : public Store, private crdt::Transaction {
 public:
  [[nodiscard]] static crdt::Result<std::unique_ptr<LmdbSnapshot>> open(const std::string& dir);
  ~LmdbSnapshot() override;

  LmdbSnapshot(const LmdbSnapshot&) = delete;
  LmdbSnapshot& operator=(const LmdbSnapshot&) = delete;

  // Reads `key` as of the latest commit, which may be newer than the snapshot.
  [[nodiscard]] crdt::Result<std::optional<crdt::Bytes>> newest(crdt::BytesView key) const;

  [[nodiscard]] const StoreMarker& marker() const { return marker_; }
  [[nodiscard]] bool live() const { return live_; }  // Whether a peer had the store open.
  [[nodiscard]] std::uint64_t rows() const;

  crdt::Transaction& begin() override { return *this; }
  [[nodiscard]] boost::system::result<void, CommitError> commit() override;
  void abort() override {}
  [[nodiscard]] StoreSize size() const override;
  [[nodiscard]] bool reads_ok() const override { return failure_ == 0; }
  // A write to a snapshot is a bug, so no commit is ever refused.
  [[nodiscard]] std::optional<CommitError> why_unwritable() const override { return std::nullopt; }

 private:
  explicit LmdbSnapshot(std::string dir) : dir_(std::move(dir)) {}

  std::optional<crdt::BytesView> get(crdt::BytesView key) override;
  void put(crdt::BytesView key, crdt::BytesView value) override;
  void erase(crdt::BytesView key) override;
  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override;
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override;

  [[nodiscard]] crdt::Result<void> open_environment();
  [[nodiscard]] crdt::Result<void> read_marker();
  [[nodiscard]] crdt::Error explain(int code) const;
  void note_error(int code);

  std::string dir_;
  StoreMarker marker_;
  bool live_ = false;
  MDB_env* environment_ = nullptr;
  MDB_txn* transaction_ = nullptr;
  MDB_dbi database_ = 0;
  int failure_ = 0;  // The code of the first failed read.
};

}  // namespace node
