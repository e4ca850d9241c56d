// Keeps a copy of every record that any node has stored, and checks retention against it.
//
// The archive wraps each node's store. It sees the records that each commit puts and erases, and
// the cursors that the commit moves. It reads the whole store when a process starts, and after a
// commit that failed with an unknown outcome.
//
// 1. A store never puts a record that is below its retention cutoff.
// 2. A store never erases a record that is above its cutoff.
// 3. Every node has held a record before the first store erases it. An outbox receipt has the
//    time of its message, so one that is written after a late delivery is excused.
//
// A record that is lost with a disk does not count as purged.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "crdt/repository/retention_cutoff.h"
#include "simulation/cluster/machine.h"
#include "simulation/cluster/store_view.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/core/scheduler.h"

namespace simulation {

class Archive {
 public:
  // `retention` is Options::retention. Zero means a period that is longer than any run.
  Archive(const Scheduler& scheduler, Coverage& coverage, Verdict& verdict, Duration retention)
      : scheduler_(scheduler), coverage_(coverage), verdict_(verdict), retention_(retention) {}

  // Returns the wrapper that a process on `disk` must use in place of `store`.
  [[nodiscard]] std::unique_ptr<node::Store> watch(std::unique_ptr<node::Store> store,
                                                   const Disk& disk);
  // REQUIRES a call for every node of the run before any node purges a record.
  void add_node(const Disk& disk) { nodes_.push_back(&disk); }

  // --- Input from the wrapped stores ---
  struct Batch {
    std::map<crdt::Bytes, crdt::Bytes> put;  // By record key.
    std::map<crdt::Bytes, crdt::Bytes> erased;
  };
  // The store on `disk` has committed `batch`, which moved its cutoff from `before` to `after`.
  void committed(const Disk& disk, const Batch& batch, const crdt::RetentionCutoff& before,
                 const crdt::RetentionCutoff& after);
  // Notes that `disk` holds the record.
  void holds(const Disk& disk, crdt::BytesView key, crdt::BytesView value);

  // The node on `disk` has stored its cursor for the peer whose public key is `peer`.
  void cursor_stored(const Disk& disk, crdt::BytesView peer);

  // --- Results ---
  struct StoredCursor {
    NodeIndex holder = 0;
    crdt::Bytes peer;
  };
  // Returns the cursors that were stored since the last call.
  [[nodiscard]] std::vector<StoredCursor> take_cursors() { return std::exchange(cursors_, {}); }
  // When any store's cutoff last changed. Far in the past if none has.
  [[nodiscard]] Time cutoff_moved_at() const { return cutoff_moved_at_; }
  // Returns `view` with all purged records added.
  [[nodiscard]] StoreView with_purged(StoreView view) const;
  // Names a record that is missing from `view` although it is above `cutoff`, if there is one.
  [[nodiscard]] std::optional<std::string> lacking(const StoreView& view,
                                                   const crdt::RetentionCutoff& cutoff) const;
  // Checks that `nodes`, whose stores equal `view`, have erased the records below the cutoff. If
  // `nothing_lost`, also checks that they have every record above it.
  void check_kept(const StoreView& view, Machines& machines, const std::vector<NodeIndex>& nodes,
                  bool nothing_lost);

 private:
  struct Entry {
    crdt::Bytes value;
    std::set<const Disk*> holders;
    Time first_stored{};
    bool purged = false;
  };

  void purge(const crdt::Bytes& key, const crdt::Bytes& value, const crdt::RetentionCutoff& cutoff);
  // Whether the record is a receipt that was about to expire when it was first stored.
  [[nodiscard]] bool is_late_receipt(const crdt::Bytes& key, const Entry& entry) const;
  void fail(Check check, const crdt::Bytes& key);

  const Scheduler& scheduler_;
  Coverage& coverage_;
  Verdict& verdict_;
  Duration retention_;
  std::vector<const Disk*> nodes_;
  std::map<crdt::Bytes, Entry> records_;  // By key.
  std::vector<StoredCursor> cursors_;
  Time cutoff_moved_at_ = Time::min() / 2;
};

// Returns the retention cutoff that the store holds. REQUIRES no open transaction.
[[nodiscard]] crdt::RetentionCutoff cutoff_of(node::Store& store);

// Counts the records below the cutoff that are not erased yet. REQUIRES no open transaction.
[[nodiscard]] std::size_t unpurged_rows(node::Store& store);

}  // namespace simulation
