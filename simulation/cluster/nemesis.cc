#include "simulation/cluster/nemesis.h"

#include <algorithm>

#include "crdt/base/check.h"

namespace simulation {
namespace {

// The dial, the link, two messages, the answer, and one step that comes after the join.
constexpr std::uint64_t kJoinSteps = 6;
constexpr std::uint64_t kStepMax = 20'000;     // Microseconds between two join steps.
constexpr std::uint64_t kOperationsMax = 400;  // Store operations in one or two batches.
constexpr Duration kFlapPeriod = 1'500ms;
constexpr std::size_t kReplaysMax = 5;
constexpr Duration kIsolatedWithin = 20s;  // Each node makes about a dozen changes in this time.
// Microseconds. A permanent fault starts while other nodes are still catching up from its nodes.
constexpr std::uint64_t kBreaksWithin = 4'000'000;
// docs/design/consistency.md promises that a peer with correct clocks notices a rollback this long.
constexpr Duration kVisibleRollbackMin = 4s;

}  // namespace

void Nemesis::schedule(const std::vector<Fault>& faults) {
  snapshots_.resize(cluster_.size());
  for (const Fault& fault : faults) {
    if (fault.kind == FaultKind::kBroken) {
      permanent_faults_.push_back(fault);
      if (fault.amount % kBrokenModes == kBrokenGoneWhileSending) isolate_gradually(fault);
    } else {
      scheduler_.at(fault.at, [this, fault] {
        if (heal_count_ == 0) begin(fault);
      });
    }
    if (fault.kind != FaultKind::kStoreRollback && !restores_memory(fault.kind)) continue;
    // The snapshot is taken `lasts` before the fault.
    scheduler_.at(std::max(Time{}, fault.at - fault.lasts), [this, fault] {
      for (const NodeIndex node : fault.nodes) {
        snapshots_[node] = {cluster_.machine(node).disk().contents(), process_of(node).memory(),
                            scheduler_.now(), cluster_.machine(node).clock().at(scheduler_.now())};
      }
    });
  }
}

void Nemesis::later(Duration delay, std::function<void()> action) {
  scheduler_.after(delay, [this, heal_count = heal_count_, action = std::move(action)] {
    if (heal_count_ == heal_count) action();
  });
}

void Nemesis::begin(const Fault& fault) {
  ++injected_;
  if (is_about_slack(fault.kind)) return begin_slack_fault(fault);
  // Some faults start another partition halfway.
  busy_until_ = std::max(busy_until_, fault.at + 2 * fault.lasts);
  if (fault.kind == FaultKind::kDuringJoin) {
    for (const NodeIndex node : fault.nodes) join_faults_[node] = {fault, fault.salt % kJoinSteps};
    return;
  }
  if (fault.kind <= FaultKind::kSwizzle) return begin_partition(fault);
  if (fault.kind <= FaultKind::kReplay) return begin_link_fault(fault);
  for (const NodeIndex node : fault.nodes) {
    if (fault.kind <= FaultKind::kVmRollback) {
      begin_node_fault(fault, node);
    } else {
      begin_disk_fault(fault, node);
    }
  }
}

// --- Partitions ---

// Returns both directions between `side` and the other nodes.
Nemesis::Pairs Nemesis::across(const std::set<NodeIndex>& side) const {
  Pairs pairs;
  for (NodeIndex a = 0; a < cluster_.size(); ++a) {
    for (NodeIndex b = 0; b < cluster_.size(); ++b) {
      if (side.contains(a) != side.contains(b)) pairs.emplace_back(a, b);
    }
  }
  return pairs;
}

// Arranges the nodes in a ring. Returns the pairs to cut so that each node reaches only a majority
// around it.
Nemesis::Pairs Nemesis::ring_gaps() const {
  const std::size_t nodes = cluster_.size();
  const std::size_t reach = nodes / 4 + (nodes > 2 ? 1 : 0) - (nodes > 3 && nodes % 4 == 0 ? 1 : 0);
  Pairs pairs;
  for (NodeIndex a = 0; a < nodes; ++a) {
    for (NodeIndex b = 0; b < nodes; ++b) {
      const std::size_t apart = std::min((a + nodes - b) % nodes, (b + nodes - a) % nodes);
      if (apart > reach) pairs.emplace_back(a, b);
    }
  }
  return pairs;
}

void Nemesis::begin_partition(const Fault& fault) {
  const std::set<NodeIndex> side(fault.nodes.begin(), fault.nodes.end());
  const bool reset = fault.amount % 2 == 1;  // Otherwise connections stay open and deliver nothing.
  Pairs pairs = across(side);
  switch (fault.kind) {
    case FaultKind::kOneWay:
      std::erase_if(pairs, [&](const auto& pair) { return !side.contains(pair.first); });
      break;
    case FaultKind::kBridge: {
      const NodeIndex bridge = fault.salt % cluster_.size();
      std::erase_if(
          pairs, [&](const auto& pair) { return pair.first == bridge || pair.second == bridge; });
      break;
    }
    case FaultKind::kRing:
      pairs = ring_gaps();
      break;
    case FaultKind::kFlapping:
      return flap(pairs, scheduler_.now() + fault.lasts,
                  kFlapPeriod + Duration(fault.salt % 2'000'000));
    case FaultKind::kSwizzle:
      return swizzle(fault);
    default:
      break;
  }
  cut(pairs, fault.lasts, reset);
}

void Nemesis::cut(const Pairs& pairs, Duration lasts, bool reset) {
  Network& network = cluster_.network();
  for (const auto& [from, to] : pairs) {
    if (reset && from < to) network.reset_between(from, to);
    network.block(from, to);
  }
  later(lasts, [this, pairs] {
    for (const auto& [from, to] : pairs) cluster_.network().unblock(from, to);
  });
}

void Nemesis::flap(const Pairs& pairs, Time until, Duration period) {
  if (scheduler_.now() >= until) return;
  cut(pairs, period / 2, false);
  later(period, [this, pairs, until, period] { flap(pairs, until, period); });
}

// Cuts the links one by one until every node is isolated, so that no two nodes have the same data
// of a third.
void Nemesis::isolate_gradually(const Fault& fault) {
  RandomStream random(fault.salt, "part");
  for (NodeIndex a = 0; a < cluster_.size(); ++a) {
    for (NodeIndex b = a + 1; b < cluster_.size(); ++b) {
      const Time at = std::max(Time{}, fault.at - random.between(0us, kIsolatedWithin));
      scheduler_.at(at, [this, a, b, until = fault.at] {
        if (heal_count_ > 0) return;
        busy_until_ = std::max(busy_until_, until);
        cut({{a, b}, {b, a}}, until - scheduler_.now() + 1s, false);
      });
    }
  }
}

// Isolates each node at some time in the fault's first half, and reconnects it in the second.
void Nemesis::swizzle(const Fault& fault) {
  RandomStream random(fault.salt, "swizzle");
  const Duration half = fault.lasts / 2;
  for (const NodeIndex node : fault.nodes) {
    const Duration from = random.between(0us, half);
    const Duration until = half + random.between(0us, half);
    later(from, [this, node, lasts = until - from] { cut(across({node}), lasts, false); });
  }
}

// --- Links ---

void Nemesis::change_conditions(NodeIndex node,
                                const std::function<void(LinkConditions&)>& change) {
  for (NodeIndex other = 0; other < cluster_.size(); ++other) {
    if (other == node) continue;
    change(cluster_.network().conditions(node, other));
    change(cluster_.network().conditions(other, node));
  }
}

void Nemesis::begin_link_fault(const Fault& fault) {
  for (const NodeIndex node : fault.nodes) {
    if (fault.kind == FaultKind::kHalfOpen) {
      // The host restarts so quickly that no peer notices.
      if (!process_of(node).running()) continue;
      kill(node, CrashKind::kHost);
      process_of(node).start();
      continue;
    }
    if (fault.kind == FaultKind::kProtocolViolation) {
      cluster_.network().reset_links(node);  // The new links pass through FaultyPeers.
      continue;
    }
    if (fault.kind == FaultKind::kReplay) {
      replay(fault, node);
      continue;
    }
    if (fault.kind == FaultKind::kSlowLink && fault.salt % 2 == 1) {
      slow_one_direction(fault, node);
      continue;
    }
    change_conditions(node, [&](LinkConditions& conditions) {
      // Affects between one segment in 100,000 and one in ten.
      const std::uint64_t per_million = 10 + fault.amount * fault.amount / 10;
      if (fault.kind == FaultKind::kResets) conditions.reset_per_million = per_million;
      if (fault.kind == FaultKind::kFlips) conditions.flip_per_million = per_million;
      if (fault.kind == FaultKind::kDrips) conditions.read_bytes_max = 1 + fault.amount % 16;
      if (fault.kind == FaultKind::kSlowLink)
        conditions.delay_mean = Duration(fault.amount * 2'000);
    });
    later(fault.lasts, [this, node] {
      change_conditions(node, [this](LinkConditions& conditions) {
        conditions = cluster_.network().default_conditions();
      });
    });
  }
}

// Slows only the direction from one other node. Third peers then report that node's changes before
// the changes arrive.
void Nemesis::slow_one_direction(const Fault& fault, NodeIndex node) {
  const std::uint64_t others = std::max<std::uint64_t>(cluster_.size() - 1, 1);
  const NodeIndex from = (node + 1 + fault.salt / 2 % others) % cluster_.size();
  Network& network = cluster_.network();
  network.conditions(from, node).delay_mean = Duration(fault.amount * 2'000);
  later(fault.lasts,
        [&network, from, node] { network.conditions(from, node) = network.default_conditions(); });
}

void Nemesis::replay(const Fault& fault, NodeIndex node) {
  for (std::uint64_t i = 0; i <= fault.amount % kReplaysMax; ++i) {
    const Duration delay = fault.lasts * static_cast<int>(i) / static_cast<int>(kReplaysMax);
    later(delay, [this, node, salt = fault.salt + i] {
      RandomStream random(salt, "replay");
      cluster_.network().replay(node, random);
    });
  }
}

// No user waits for these calls, so these faults do not affect fault_free().
void Nemesis::begin_slack_fault(const Fault& fault) {
  for (const NodeIndex node : fault.nodes) {
    SlackConditions& conditions = cluster_.api().conditions(node);
    const std::uint64_t percent = 1 + fault.amount / 10;
    if (fault.kind == FaultKind::kSlackLimited) conditions.limited_percent = percent;
    if (fault.kind == FaultKind::kSlackFailing) conditions.failed_percent = percent;
    if (fault.kind == FaultKind::kSlackSilent) conditions.lost_percent = percent;
    if (fault.kind == FaultKind::kSlackRefusing) conditions.error_percent = percent;
    if (fault.kind == FaultKind::kSlackDown) conditions.down = true;
    later(fault.lasts, [this, node] { cluster_.api().conditions(node) = {}; });
  }
}

// --- Nodes ---

// Reports a loss first if the crash can destroy data. A host crash drops a lying disk's unsynced
// writes, and a process cannot restart from a corrupted journal.
void Nemesis::kill(NodeIndex node, CrashKind crash_kind) {
  if ((crash_kind == CrashKind::kHost && lying_.contains(node)) || corrupted_.contains(node)) {
    hooks_.on_loss(node);
    cluster_.machine(node).record_data_loss();
  }
  process_of(node).crash(crash_kind);
}

void Nemesis::take_down(NodeIndex node, CrashKind crash_kind, Duration lasts) {
  if (!process_of(node).running()) return;
  coverage_.reach(Mark::kCrashBetweenBatches);
  kill(node, crash_kind);
  later(std::max(lasts, kDownMin), [this, node] { process_of(node).start(); });
}

// `fault.amount` selects the moment: at once, within a batch, before or after a commit, or before a
// commit's effects.
void Nemesis::crash(const Fault& fault, NodeIndex node) {
  if (!process_of(node).running()) return;
  const std::uint64_t count = 1 + fault.salt % kOperationsMax;
  const Duration down = std::max(fault.lasts / 4, kDownMin);
  if (corrupted_.contains(node)) return take_down(node, CrashKind::kProcess, down);
  switch (fault.amount % 6) {
    case 0:
      return take_down(node, CrashKind::kProcess, down);
    case 5:  // Crashes now, and again during the restart.
      process_of(node).crash(CrashKind::kProcess);
      return later(down, [this, node, count, down] {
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
  later(fault.lasts, [this, node] { faults_of(node).cancel_crash(); });
}

void Nemesis::replace_store(const Fault& fault, NodeIndex node) {
  const Duration half = fault.lasts / 2;
  // A node that is isolated first may hold unreplicated changes.
  const bool cut_off = fault.amount % 2 == 1;
  if (cut_off) cut(across({node}), half, false);
  later(cut_off ? half : 0us, [this, fault, node, half] {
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
    if (fault.amount % 4 >= 2) cut(across({node}), fault.lasts, false);
    later(std::max(half, kDownMin), [this, node] { process_of(node).start(); });
  });
}

// The node gets no notification. Depending on the hypervisor, both clocks show the time that has
// passed, or only the wall clock does, or neither does until NTP corrects the wall clock.
void Nemesis::roll_back_vm(const Fault& fault, NodeIndex node) {
  const Snapshot& then = snapshots_[node];
  if (!then.memory) return;
  const Time now = scheduler_.now();
  const bool stale = fault.kind == FaultKind::kVmRollbackStale;
  const bool hidden = stale || now - then.taken < kVisibleRollbackMin;
  const Outline before = hidden ? outline_of(cluster_.machine(node).store()) : Outline{};
  hooks_.on_loss(node);
  coverage_.reach(Mark::kVmRollback);
  process_of(node).crash(CrashKind::kHost);
  cluster_.machine(node).replace_contents(then.contents);
  if (fault.amount % 4 >= 2) cut(across({node}), fault.lasts, false);
  NodeClock& clock = cluster_.machine(node).clock();
  const bool steady_counts = !stale && fault.salt % 2 == 0;
  clock.set_steady(now, then.clocks.steady + (steady_counts ? now - then.taken : 0us));
  if (stale) {
    clock.set_wall(now, then.clocks.wall);
    later(fault.lasts, [&clock] { clock.correct(); });
  }
  process_of(node).restore(*then.memory);
  if (hidden) hooks_.on_hidden_rollback(node, before);
}

void Nemesis::begin_node_fault(const Fault& fault, NodeIndex node) {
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
      coverage_.reach(Mark::kNodePaused);
      return process_of(node).pause(scheduler_.now() + fault.lasts);
    default:
      return replace_store(fault, node);
  }
}

// --- Joins ---

void Nemesis::on_join_step(NodeIndex joiner, NodeIndex sponsor) {
  const auto armed = join_faults_.find(joiner);
  if (armed == join_faults_.end() || heal_count_ > 0 || armed->second.second-- > 0) return;
  const Fault fault = armed->second.first;
  join_faults_.erase(armed);
  coverage_.reach(Mark::kFaultDuringJoin);
  busy_until_ = std::max(busy_until_, scheduler_.now() + 2 * fault.lasts);
  const Duration delay(fault.salt / kJoinSteps % kStepMax);
  later(delay, [this, fault, joiner, sponsor] { disrupt_join(fault, joiner, sponsor); });
}

void Nemesis::disrupt_join(const Fault& fault, NodeIndex joiner, NodeIndex sponsor) {
  const Duration down = std::max(fault.lasts / 4, kDownMin);
  switch (fault.amount % 6) {
    case 0:
      return cluster_.machine(joiner).end_program();  // The operator interrupts the command.
    case 1:
      return cluster_.network().reset_links(joiner);
    case 2:
      return take_down(sponsor, CrashKind::kHost, down);
    case 3:
      if (!process_of(sponsor).running()) return;
      faults_of(sponsor).crash_at(Disk::Moment::kOperation, 1 + fault.salt % kOperationsMax, down);
      return later(fault.lasts, [this, sponsor] { faults_of(sponsor).cancel_crash(); });
    case 4:
      return cut(across({joiner}), fault.lasts, true);
    default:
      return cut(across({sponsor}), fault.lasts, false);
  }
}

// --- Healing and permanent faults ---

void Nemesis::break_permanently(const Fault& fault) {
  coverage_.reach(Mark::kMinorityBroken);
  const std::set<NodeIndex> side(fault.nodes.begin(), fault.nodes.end());
  Pairs outwards = across(side);
  std::erase_if(outwards, [&](const auto& pair) { return !side.contains(pair.first); });
  const Time never = Time::max() / 2;
  switch (fault.amount % kBrokenModes) {
    case kBrokenGone:
      for (const NodeIndex node : side) process_of(node).stop_permanently();
      break;
    case kBrokenHung:
      for (const NodeIndex node : side) process_of(node).pause(never);
      break;
    case kBrokenGoneWhileSending:
      for (const NodeIndex node : side) {
        faults_of(node).stop_permanently_at(1 + fault.salt % kOperationsMax);
      }
      break;
    case 2:  // The nodes receive but cannot send.
      for (const auto& [from, to] : outwards) cluster_.network().block(from, to);
      break;
    default:  // The nodes' links flap.
      flapping_ = true;
      flap(across(side), never, kFlapPeriod);
  }
}

void Nemesis::heal() {
  coverage_.reach(Mark::kHealed);
  ++heal_count_;
  busy_until_ = scheduler_.now();
  Network& network = cluster_.network();
  network.unblock_all();
  network.reset_conditions();
  cluster_.api().reset_conditions();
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
  for (const Fault& fault : permanent_faults_) {
    broken_.insert(fault.nodes.begin(), fault.nodes.end());
    // Links are redialled within two seconds, and a scan follows at once.
    const bool sending = fault.amount % kBrokenModes == kBrokenGoneWhileSending;
    const std::uint64_t within = sending ? kBreaksWithin / 2 : kBreaksWithin;
    later(Duration(fault.salt % within), [this, fault] { break_permanently(fault); });
  }
}

}  // namespace simulation
