// A Store in memory with fault injection, for tests, benchmarks and the simulator.
//
// It is one ordered map, with undo records for the open transaction and for unsynced commits.
// Without injected faults, crash() keeps every commit.
#pragma once

#include <absl/container/btree_map.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "node/core/store.h"

namespace node {

class MemoryStore final : public Store, private crdt::Transaction {
 public:
  using Contents = absl::btree_map<crdt::Bytes, crdt::Bytes, std::less<>>;

  crdt::Transaction& begin() override;
  [[nodiscard]] boost::system::result<void, CommitError> commit() override;
  void abort() override;
  [[nodiscard]] StoreSize size() const override;
  [[nodiscard]] bool reads_ok() const override { return !fail_reads_; }
  [[nodiscard]] std::optional<CommitError> why_unwritable() const override;

  // A failed commit stores nothing.
  void fail_next_commit(CommitFailure failure) { fail_next_ = failure; }
  // A full disk refuses only commits that write.
  void set_disk_full(bool full) { disk_full_ = full; }
  // While set, commits stay unsynced. The next synced commit, or sync(), covers them.
  void set_lose_syncs(bool lose) { lose_syncs_ = lose; }
  void sync() { unsynced_.clear(); }
  // While set, reads find nothing, reads_ok() is false and commits fail.
  void set_fail_reads(bool fail) { fail_reads_ = fail; }
  // Simulates a power loss. Undoes the open transaction, and all but the oldest `kept_percent` of
  // the unsynced commits.
  void crash(std::uint64_t kept_percent = 0);
  // These two change the data outside a transaction. REQUIRES no open transaction.
  void flip_bit(crdt::BytesView key, std::uint64_t bit);
  void replace(Contents contents);

  // The number of successful commits that wrote.
  [[nodiscard]] std::uint64_t commits() const { return commits_; }
  [[nodiscard]] bool in_transaction() const { return open_; }
  [[nodiscard]] bool transaction_wrote() const { return !open_undo_.empty(); }
  // A write invalidates all iterators and references.
  [[nodiscard]] const Contents& contents() const { return map_; }

 private:
  using Undo = std::vector<std::pair<crdt::Bytes, std::optional<crdt::Bytes>>>;

  std::optional<crdt::BytesView> get(crdt::BytesView key) override;
  void put(crdt::BytesView key, crdt::BytesView value) override;
  void erase(crdt::BytesView key) override;
  void scan(crdt::BytesView from, crdt::BytesView to,
            const std::function<bool(crdt::BytesView, crdt::BytesView)>& visit) override;
  std::optional<crdt::Bytes> last_key(crdt::BytesView from, crdt::BytesView to) override;

  void roll_back(Undo& undo);

  Contents map_;
  Undo open_undo_;
  std::vector<Undo> unsynced_;  // One for each commit, oldest first.
  bool open_ = false;
  std::optional<CommitFailure> fail_next_;
  bool disk_full_ = false;
  bool lose_syncs_ = false;
  bool fail_reads_ = false;
  std::uint64_t bytes_ = 0;  // The total size of all keys and values.
  std::uint64_t commits_ = 0;
};

}  // namespace node
