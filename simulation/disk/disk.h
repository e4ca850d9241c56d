// A node's disk, with injectable I/O errors and power losses.
//
// MemoryDisk keeps rows in memory, and LmdbDisk runs the production store on real files. Only
// operations between set_node_active(true) and set_node_active(false) count towards a planned power
// loss, so checkers can read at other times.
//
// A commit that has returned is durable, unless the disk lies about syncs (set_lying). A power loss
// then undoes some or all of the commits since, newest first.
//
// The operation at which power is lost throws PowerLoss. The caller must then destroy the node's
// memory, including its store, and call end_process() or recover().
#pragma once

#include <absl/container/btree_map.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "crdt/base/bytes.h"
#include "crdt/base/rng.h"
#include "node/core/store.h"

namespace simulation {

class Disk {
 public:
  // A copy of everything on the disk: rows by key, or files by name.
  using Contents = absl::btree_map<crdt::Bytes, crdt::Bytes, std::less<>>;

  // The points at which power can be lost.
  enum class Moment { kOperation, kBeforeCommit, kAfterCommit };

  // What a failed commit leaves on the disk. The node cannot tell from the I/O error.
  enum class CommitOutcome { kNothing, kEverything };

  struct PowerLoss {
    Moment moment;
  };

  virtual ~Disk() = default;

  // Opens the store for a new process. Throws std::runtime_error if it is unreadable. REQUIRES that
  // the previous process's store is destroyed.
  [[nodiscard]] virtual std::unique_ptr<node::Store> open() = 0;

  void set_node_active(bool active) { node_active_ = active; }
  // Plans a power loss at the `count`th such moment from now. 1 means the next one.
  void lose_power_at(Moment moment, std::uint64_t count) { loss_ = {moment, count}; }
  void keep_power() { loss_.reset(); }
  // The process died and its host stayed up. An open transaction is lost.
  virtual void end_process();
  // The host lost power. A lying disk also loses the commits that it did not sync.
  virtual void recover() = 0;

  // Makes the next `count` writing commits fail.
  void fail_commits(std::uint64_t count, CommitOutcome outcome) { failing_ = {count, outcome}; }
  // Makes every `nth` read of the node find nothing. The store reports the failure. 0 disables
  // this.
  void fail_reads(std::uint64_t nth) { misread_every_ = nth; }
  void set_full(bool full) { full_ = full; }
  [[nodiscard]] bool full() const { return full_; }
  // A power loss keeps the first `kept_percent` of the commits made while the disk lies. They all
  // become durable when it stops lying.
  virtual void set_lying(bool lying, std::uint64_t kept_percent = 0) = 0;
  // Flips one bit of one stored value, and returns its key if there is one. The journal is spared,
  // because a node with a corrupted journal must not start and cannot be repaired.
  virtual std::optional<crdt::Bytes> flip_bit(crdt::Rng& rng) = 0;

  // Both functions REQUIRE no open transaction. replace() also REQUIRES no open store.
  [[nodiscard]] virtual Contents contents() const = 0;
  virtual void replace(Contents contents) = 0;

  [[nodiscard]] std::uint64_t writes() const { return writes_; }  // Commits that wrote.
  [[nodiscard]] virtual std::uint64_t bytes() const = 0;

 protected:
  // Free space, unless the disk is full.
  static constexpr std::uint64_t kFreeBytes = 1'000'000'000;

  // Counts the moment, and returns whether power is lost at it.
  [[nodiscard]] bool loses_power_at(Moment moment);
  // Returns whether the current commit must fail with this outcome, and counts it if so.
  [[nodiscard]] bool fails(CommitOutcome outcome);
  // Counts a read of the node, and returns whether it must fail.
  [[nodiscard]] bool read_fails_now();
  void count_write() { ++writes_; }

 private:
  bool node_active_ = false;
  bool full_ = false;
  std::optional<std::pair<Moment, std::uint64_t>> loss_;
  std::pair<std::uint64_t, CommitOutcome> failing_{0, CommitOutcome::kNothing};
  std::uint64_t misread_every_ = 0;
  std::uint64_t reads_ = 0;
  std::uint64_t writes_ = 0;
};

}  // namespace simulation
