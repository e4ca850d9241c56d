// The Nemesis's disk and clock faults.
#include <algorithm>
#include <array>

#include "crdt/base/check.h"
#include "simulation/cluster/nemesis.h"

namespace simulation {
namespace {

constexpr std::uint64_t kPercent = 100;
constexpr Duration kSlowCommit = 300ms;  // At this mean, one commit in thirty takes a second.
constexpr Duration kTenYears = std::chrono::hours(24 * 3653);
constexpr std::array<std::uint64_t, 3> kMisreadEvery{5, 30, 300};  // A batch reads ten rows.

}  // namespace

// At least one healthy node must remain, or the final checks would have nothing to compare.
bool Nemesis::may_corrupt(NodeIndex node) const {
  std::set<NodeIndex> unusable = corrupted_;
  unusable.insert(node);
  for (const Fault& fault : permanent_faults_)
    unusable.insert(fault.nodes.begin(), fault.nodes.end());
  return unusable.size() < cluster_.size();
}

void Nemesis::begin_disk_fault(const Fault& fault, NodeIndex node) {
  Disk& disk = cluster_.machine(node).disk();
  RandomStream random(fault.salt, "disk");
  // The process reopens its store after a disk fault, which can fail if the store is corrupted.
  if (corrupted_.contains(node)) hooks_.on_loss(node);
  switch (fault.kind) {
    case FaultKind::kDiskError: {
      const bool kept = fault.amount % 2 == 1;
      coverage_.reach(kept ? Mark::kCommitFailedButKept : Mark::kCommitFailed);
      return disk.fail_commits(1 + fault.amount % 3, kept ? Disk::CommitOutcome::kEverything
                                                          : Disk::CommitOutcome::kNothing);
    }
    case FaultKind::kReadError: {
      coverage_.reach(Mark::kReadsFailed);
      disk.fail_reads(kMisreadEvery.at(fault.salt % kMisreadEvery.size()));
      // On a full disk, no commit reveals that a read failed.
      disk.set_full(fault.amount % 2 == 1);
      return later(fault.lasts, [&disk] {
        disk.fail_reads(0);
        disk.set_full(false);
      });
    }
    case FaultKind::kDiskFull:
      coverage_.reach(Mark::kDiskWasFull);
      disk.set_full(true);
      return later(fault.lasts, [&disk] { disk.set_full(false); });
    case FaultKind::kSlowDisk:
      faults_of(node).set_commit_mean(kSlowCommit * static_cast<int>(fault.amount % kPercent) /
                                      100);
      return later(fault.lasts, [this, node] { faults_of(node).set_commit_mean(commit_mean_); });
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
      return later(fault.lasts, [this, node] {
        take_down(node, CrashKind::kHost, kDownMin);
        cluster_.machine(node).disk().set_lying(false);
        lying_.erase(node);
      });
    case FaultKind::kClockStep:
    case FaultKind::kFarClock: {
      coverage_.reach(Mark::kClockStepped);
      const Duration step = random.between(1s, 10min);
      const Duration signed_step = fault.amount % 2 == 1 ? -step : step;
      cluster_.machine(node).clock().jump(fault.kind == FaultKind::kFarClock ? kTenYears
                                                                             : signed_step);
      return later(fault.lasts, [this, node] { cluster_.machine(node).clock().correct(); });
    }
    default:
      CHECK(false);
  }
}

}  // namespace simulation
