#include "simulation/nemesis/node_faults.h"

#include <algorithm>
#include <array>

#include "crdt/base/check.h"
#include "simulation/plan/written_faults.h"

namespace simulation {
namespace {

constexpr std::uint64_t kPercent = 100;
constexpr Duration kSlowCommit = 300ms;  // At this mean, one commit in thirty takes a second.
constexpr Duration kTenYears = std::chrono::hours(24 * 3653);
constexpr std::array<std::uint64_t, 3> kMisreadEvery{5, 30, 300};  // A batch reads ten rows.
// docs/design/consistency.md promises that a peer with correct clocks notices a rollback this long.
constexpr Duration kVisibleRollbackMin = 4s;

}  // namespace

void NodeFaults::prepare(const Fault& fault) {
  if (fault.kind == FaultKind::kBroken) will_break_.insert(fault.nodes.begin(), fault.nodes.end());
  if (fault.kind != FaultKind::kStoreRollback && !restores_memory(fault.kind)) return;
  // The snapshot is taken `lasts` before the fault.
  scheduler_.at(std::max(Time{}, fault.at - fault.lasts), [this, fault] {
    for (const NodeIndex node : fault.nodes) {
      snapshots_[node] = {cluster_.machine(node).disk().contents(), process_of(node).memory(),
                          scheduler_.now(), cluster_.machine(node).clock().at(scheduler_.now())};
    }
  });
}

// --- Processes and stores ---

// Reports a loss first if the crash can destroy data. A host crash drops a lying disk's unsynced
// writes, and a process cannot restart from a corrupted journal.
void NodeFaults::kill(NodeIndex node, CrashKind crash_kind) {
  if ((crash_kind == CrashKind::kHost && lying_.contains(node)) || corrupted_.contains(node)) {
    hooks_.on_loss(node);
    cluster_.machine(node).record_data_loss();
  }
  process_of(node).crash(crash_kind);
}

void NodeFaults::take_down(NodeIndex node, CrashKind crash_kind, Duration lasts) {
  if (!process_of(node).running()) return;
  coverage_.reach(CoveragePoint::kCrashBetweenBatches);
  kill(node, crash_kind);
  timer_.later(std::max(lasts, kDownMin), [this, node] { process_of(node).start(); });
}

void NodeFaults::restart_unnoticed(NodeIndex node) {
  if (!process_of(node).running()) return;
  kill(node, CrashKind::kHost);
  process_of(node).start();
}

// `fault.amount` selects the moment: at once, within a batch, before or after a commit, or before a
// commit's effects.
void NodeFaults::crash(const Fault& fault, NodeIndex node) {
  if (!process_of(node).running()) return;
  if (fault.amount == kFullEffect) return take_down(node, CrashKind::kProcess, fault.lasts);
  const std::uint64_t count = 1 + fault.salt % kOperationsMax;
  const Duration down = std::max(fault.lasts / 4, kDownMin);
  if (corrupted_.contains(node)) return take_down(node, CrashKind::kProcess, down);
  switch (fault.amount % 6) {
    case 0:
      return take_down(node, CrashKind::kProcess, down);
    case 5:  // Crashes now, and again during the restart.
      process_of(node).crash(CrashKind::kProcess);
      return timer_.later(down, [this, node, count, down] {
        faults_of(node).crash_at(Disk::Moment::kOperation, 1 + count % 4, down);
        process_of(node).start();
      });
    case 1:
      faults_of(node).crash_at(Disk::Moment::kOperation, count, down);
      break;
    case 2:
      faults_of(node).crash_at(Disk::Moment::kBeforeCommit, 1 + count % 4, down);
      break;
    case 3:
      faults_of(node).crash_at(Disk::Moment::kAfterCommit, 1 + count % 4, down);
      break;
    default:
      faults_of(node).crash_before_effects(down);
  }
  timer_.later(fault.lasts, [this, node] { faults_of(node).cancel_crash(); });
}

void NodeFaults::replace_store(const Fault& fault, NodeIndex node) {
  const Duration half = fault.lasts / 2;
  // A node that is isolated first may hold unreplicated changes.
  const bool cut_off = fault.amount % 2 == 1;
  if (cut_off) network_.isolate(node, half);
  timer_.later(cut_off ? half : 0us, [this, fault, node, half] {
    if (!process_of(node).running()) return;
    if (restores_memory(fault.kind)) return roll_back_vm(fault, node);
    hooks_.on_loss(node);
    process_of(node).crash(CrashKind::kHost);
    Disk::Contents contents;
    if (fault.kind == FaultKind::kStoreRollback) contents = snapshots_[node].contents;
    if (fault.kind == FaultKind::kClone) {
      contents = cluster_.machine((node + 1) % cluster_.size()).disk().contents();
    }
    cluster_.machine(node).replace_contents(std::move(contents));
    // A node that is isolated afterwards serves requests from the replaced store before it can
    // catch up.
    if (fault.amount % 4 >= 2) network_.isolate(node, fault.lasts);
    timer_.later(std::max(half, kDownMin), [this, node] { process_of(node).start(); });
  });
}

// The node gets no notification. Depending on the hypervisor, both clocks show the time that has
// passed, or only the wall clock does, or neither does until NTP corrects the wall clock.
void NodeFaults::roll_back_vm(const Fault& fault, NodeIndex node) {
  const Snapshot& then = snapshots_[node];
  if (!then.memory) return;
  const Time now = scheduler_.now();
  const bool stale = fault.kind == FaultKind::kVmRollbackStale;
  const bool hidden = stale || now - then.taken < kVisibleRollbackMin;
  const Outline before = hidden ? outline_of(cluster_.machine(node).store()) : Outline{};
  hooks_.on_loss(node);
  coverage_.reach(CoveragePoint::kVmRollback);
  process_of(node).crash(CrashKind::kHost);
  cluster_.machine(node).replace_contents(then.contents);
  if (fault.amount % 4 >= 2) network_.isolate(node, fault.lasts);
  NodeClock& clock = cluster_.machine(node).clock();
  const bool steady_counts = !stale && fault.salt % 2 == 0;
  clock.set_steady(now, then.clocks.steady + (steady_counts ? now - then.taken : 0us));
  if (stale) {
    clock.set_wall(now, then.clocks.wall);
    timer_.later(fault.lasts, [&clock] { clock.correct(); });
  }
  process_of(node).restore(*then.memory);
  if (hidden) hooks_.on_hidden_rollback(node, before);
}

void NodeFaults::begin_process_fault(const Fault& fault, NodeIndex node) {
  switch (fault.kind) {
    case FaultKind::kCrash:
      return crash(fault, node);
    case FaultKind::kPowerLoss:
    case FaultKind::kAllDown:
      return take_down(node, CrashKind::kHost, fault.lasts);
    case FaultKind::kMove:
      if (!process_of(node).running()) return;
      take_down(node, CrashKind::kProcess, fault.lasts);
      return cluster_.machine(node).move();
    case FaultKind::kPause:
      coverage_.reach(CoveragePoint::kNodePaused);
      return process_of(node).pause(scheduler_.now() + fault.lasts);
    default:
      return replace_store(fault, node);
  }
}

// --- Disks and clocks ---

// At least one healthy node must remain, or the final checks would have nothing to compare.
bool NodeFaults::may_corrupt(NodeIndex node) const {
  std::set<NodeIndex> unusable = corrupted_;
  unusable.insert(node);
  unusable.insert(will_break_.begin(), will_break_.end());
  return unusable.size() < cluster_.size();
}

void NodeFaults::begin_disk_fault(const Fault& fault, NodeIndex node) {
  Disk& disk = cluster_.machine(node).disk();
  RandomStream random(fault.salt, "disk");
  // The process reopens its store after a disk fault, which can fail if the store is corrupted.
  if (corrupted_.contains(node)) hooks_.on_loss(node);
  switch (fault.kind) {
    case FaultKind::kDiskError: {
      const bool kept = fault.amount % 2 == 1;
      coverage_.reach(kept ? CoveragePoint::kCommitFailedButKept : CoveragePoint::kCommitFailed);
      return disk.fail_commits(1 + fault.amount % 3, kept ? Disk::CommitOutcome::kEverything
                                                          : Disk::CommitOutcome::kNothing);
    }
    case FaultKind::kReadError: {
      coverage_.reach(CoveragePoint::kReadsFailed);
      disk.fail_reads(kMisreadEvery.at(fault.salt % kMisreadEvery.size()));
      // On a full disk, no commit reveals that a read failed.
      disk.set_full(fault.amount % 2 == 1);
      return timer_.later(fault.lasts, [&disk] {
        disk.fail_reads(0);
        disk.set_full(false);
      });
    }
    case FaultKind::kDiskFull:
      coverage_.reach(CoveragePoint::kDiskWasFull);
      disk.set_full(true);
      return timer_.later(fault.lasts, [&disk] { disk.set_full(false); });
    case FaultKind::kSlowDisk:
      faults_of(node).set_commit_mean(kSlowCommit * static_cast<int>(fault.amount % kPercent) /
                                      100);
      return timer_.later(fault.lasts,
                          [this, node] { faults_of(node).set_commit_mean(commit_mean_); });
    case FaultKind::kCorruptStore:
      if (!may_corrupt(node)) return;
      hooks_.on_loss(node);  // The corrupted value may be the only copy.
      if (const auto row = disk.flip_bit(random.rng())) {
        corrupted_.insert(node);
        hooks_.on_corruption(node, *row);
      }
      return;
    case FaultKind::kLyingDisk:
      lying_.insert(node);
      disk.set_lying(true, fault.amount % 2 == 1 ? fault.salt % kPercent : 0);
      return timer_.later(fault.lasts, [this, node] {
        take_down(node, CrashKind::kHost, kDownMin);
        cluster_.machine(node).disk().set_lying(false);
        lying_.erase(node);
      });
    case FaultKind::kClockStep:
    case FaultKind::kFarClock: {
      coverage_.reach(CoveragePoint::kClockStepped);
      const Duration step = random.between(1s, 10min);
      const Duration signed_step = fault.amount % 2 == 1 ? -step : step;
      cluster_.machine(node).clock().jump(fault.kind == FaultKind::kFarClock ? kTenYears
                                                                             : signed_step);
      return timer_.later(fault.lasts, [this, node] { cluster_.machine(node).clock().correct(); });
    }
    default:
      CHECK(false);
  }
}

void NodeFaults::heal() {
  lying_.clear();
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    faults_of(node).cancel_crash();
    Disk& disk = cluster_.machine(node).disk();
    disk.set_full(false);
    disk.set_lying(false);
    disk.fail_reads(0);
    disk.fail_commits(0, Disk::CommitOutcome::kNothing);
    faults_of(node).set_commit_mean(commit_mean_);
    cluster_.machine(node).clock().correct();
    process_of(node).resume();
    // An operator wipes the unreadable store, and the node resyncs from its peers.
    if (process_of(node).unreadable() && corrupted_.erase(node) > 0)
      cluster_.machine(node).replace_contents({});
    process_of(node).start();
  }
}

}  // namespace simulation
