// Records which documents and peers the faults of a run have harmed, so that checks can excuse
// exactly those.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "simulation/cluster/affected_documents.h"
#include "simulation/cluster/machine.h"
#include "simulation/cluster/store_view.h"

namespace simulation {

class LossTracker {
 public:
  // `view` is a store that is about to be lost. `others` are the stores that remain.
  void store_lost(const StoreView& view, const std::vector<Outline>& others);
  // A bit of the value under the key `row` has been flipped.
  void row_corrupted(NodeIndex node, crdt::BytesView row);
  // The node has just been restored from a VM snapshot, and its clocks need not reveal that.
  // `before` is what its store held until then.
  void hidden_rollback(NodeIndex node, Machine& machine, const Outline& before);
  // Follows what restored processes write. Call it after each step of the run.
  void poll();

  [[nodiscard]] const AffectedDocuments& documents() const { return documents_; }
  // Whether a process went on writing in its old epoch after a VM rollback.
  [[nodiscard]] bool has_fork() const { return has_fork_; }
  [[nodiscard]] bool had_hidden_rollback(NodeIndex node) const { return restored_.contains(node); }
  [[nodiscard]] bool is_corrupted(NodeIndex node) const { return corrupted_.contains(node); }
  // Whether the node's log, records or cursors may be wrong through no fault of the product.
  [[nodiscard]] bool is_unreliable(NodeIndex node) const {
    return corrupted_outside_documents_.contains(node) || restored_.contains(node);
  }

 private:
  // A restored process that is still in the epoch of its snapshot.
  struct Continuation {
    Machine* machine = nullptr;
    std::uint64_t process_epoch = 0;
    crdt::Cursor read;                // The epoch, and the last log row that was examined.
    AffectedDocuments::Keys written;  // In the epoch, between the snapshot and the rollback.
  };

  void read_log(Continuation& continuation);

  AffectedDocuments documents_;
  std::set<NodeIndex> corrupted_;
  std::set<NodeIndex> corrupted_outside_documents_;
  std::set<NodeIndex> restored_;
  std::vector<Continuation> continuations_;
  bool has_fork_ = false;
};

}  // namespace simulation
