#include "simulation/cluster/nemesis.h"

#include <algorithm>

#include "crdt/base/check.h"

namespace simulation {
namespace {

constexpr std::uint64_t kJoinSteps = 6;  // Dialled, linked, two messages, the answer, and beyond.
constexpr std::uint64_t kStepMax = 20'000;     // Between two of them, in microseconds.
constexpr std::uint64_t kOperationsMax = 400;  // Of a batch or two: where a crash may strike.
constexpr Duration kFlapPeriod = 1'500ms;
constexpr std::size_t kReplaysMax = 5;
constexpr Duration kIsolatedWithin = 20s;  // A dozen changes of each node.
// In microseconds: what breaks for ever does so while others still catch up from it.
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
    // Its copy is as old as the fault is long: taken that much before.
    scheduler_.at(std::max(Time{}, fault.at - fault.lasts), [this, fault] {
      for (const NodeIndex node : fault.nodes) {
        snapshots_[node] = {cluster_.disk(node).contents(), cluster_.memory(node), scheduler_.now(),
                            cluster_.clock(node).at(scheduler_.now())};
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
  busy_until_ = std::max(busy_until_, fault.at + 2 * fault.lasts);  // Some cut again at half.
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

// --- cuts ---

// Both directions between one side and the rest.
Nemesis::Pairs Nemesis::across(const std::set<NodeIndex>& side) const {
  Pairs pairs;
  for (NodeIndex a = 0; a < cluster_.size(); ++a) {
    for (NodeIndex b = 0; b < cluster_.size(); ++b) {
      if (side.contains(a) != side.contains(b)) pairs.emplace_back(a, b);
    }
  }
  return pairs;
}

// Of nodes in a ring, those too far apart for both to lie in one's majority.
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
  const bool reset = fault.amount % 2 == 1;  // Else connections stand, and nothing comes through.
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

// One link after the other fails, until everybody is alone: no two know the same of a third.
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

// Each of the nodes is cut off in the first half and let back in the second.
void Nemesis::swizzle(const Fault& fault) {
  RandomStream random(fault.salt, "swizzle");
  const Duration half = fault.lasts / 2;
  for (const NodeIndex node : fault.nodes) {
    const Duration from = random.between(0us, half);
    const Duration until = half + random.between(0us, half);
    later(from, [this, node, lasts = until - from] { cut(across({node}), lasts, false); });
  }
}

// --- links ---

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
      // It was gone for so short a time that nobody missed it.
      if (!cluster_.running(node)) continue;
      kill(node, CrashKind::kHost);
      cluster_.start(node);
      continue;
    }
    if (fault.kind == FaultKind::kProtocolViolation) {
      cluster_.network().reset_links(node);  // Those that follow lead through Liars.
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
      // From one piece in a hundred thousand to one in ten.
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

// From one other alone: what the rest say of its changes comes before them.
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

// Nobody who types waits for these calls: no promise to people is off.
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

// --- nodes ---

// A host that goes takes with it what a lying disk did not store; and a process whose journal was
// altered cannot read it when it starts again.
void Nemesis::kill(NodeIndex node, CrashKind crash_kind) {
  if ((crash_kind == CrashKind::kHost && lying_.contains(node)) || corrupted_.contains(node)) {
    on_loss_(node);
    cluster_.record_data_loss(node);
  }
  cluster_.crash(node, crash_kind);
}

void Nemesis::take_down(NodeIndex node, CrashKind crash_kind, Duration lasts) {
  if (!cluster_.running(node)) return;
  coverage_.reach(Mark::kCrashBetweenBatches);
  kill(node, crash_kind);
  later(std::max(lasts, kDownMin), [this, node] { cluster_.start(node); });
}

// At once, within a batch, around a commit, or after one and before anybody hears of it.
void Nemesis::crash(const Fault& fault, NodeIndex node) {
  if (!cluster_.running(node)) return;
  const std::uint64_t count = 1 + fault.salt % kOperationsMax;
  const Duration down = std::max(fault.lasts / 4, kDownMin);
  if (corrupted_.contains(node)) return take_down(node, CrashKind::kProcess, down);
  switch (fault.amount % 6) {
    case 0:
      return take_down(node, CrashKind::kProcess, down);
    case 5:  // And again, while it starts.
      cluster_.crash(node, CrashKind::kProcess);
      return later(down, [this, node, count, down] {
        cluster_.crash_at(node, Disk::Moment::kOperation, 1 + count % 4, down);
        cluster_.start(node);
      });
    case 1:
      cluster_.crash_at(node, Disk::Moment::kOperation, count, down);
      break;
    case 2:
      cluster_.crash_at(node, Disk::Moment::kBeforeCommit, 1 + count % 4, down);
      break;
    case 3:
      cluster_.crash_at(node, Disk::Moment::kAfterCommit, 1 + count % 4, down);
      break;
    default:
      cluster_.crash_before_effects(node, down);
  }
  later(fault.lasts, [this, node] { cluster_.cancel_crash(node); });
}

void Nemesis::replace_store(const Fault& fault, NodeIndex node) {
  const Duration half = fault.lasts / 2;
  // Cut off first, it may hold changes that nobody else has.
  const bool cut_off = fault.amount % 2 == 1;
  if (cut_off) cut(across({node}), half, false);
  later(cut_off ? half : 0us, [this, fault, node, half] {
    if (!cluster_.running(node)) return;
    if (restores_memory(fault.kind)) return roll_back_vm(fault, node);
    on_loss_(node);
    cluster_.crash(node, CrashKind::kHost);
    Disk::Contents contents;
    if (fault.kind == FaultKind::kStoreRollback) contents = snapshots_[node].contents;
    if (fault.kind == FaultKind::kClone) {
      contents = cluster_.disk((node + 1) % cluster_.size()).contents();
    }
    cluster_.replace_contents(node, std::move(contents));
    // Cut off afterwards, it works with what it came back with before anybody tells it more.
    if (fault.amount % 4 >= 2) cut(across({node}), fault.lasts, false);
    later(std::max(half, kDownMin), [this, node] { cluster_.start(node); });
  });
}

// The node gets no notification. Depending on the hypervisor, both clocks show the time that has
// passed, or only the wall clock does, or neither does until NTP corrects the wall clock.
void Nemesis::roll_back_vm(const Fault& fault, NodeIndex node) {
  const Snapshot& then = snapshots_[node];
  if (!then.memory) return;
  const Time now = scheduler_.now();
  const bool stale = fault.kind == FaultKind::kVmRollbackStale;
  if (stale || now - then.taken < kVisibleRollbackMin) ++hidden_rollbacks_;
  on_loss_(node);
  coverage_.reach(Mark::kVmRollback);
  cluster_.crash(node, CrashKind::kHost);
  cluster_.replace_contents(node, then.contents);
  if (fault.amount % 4 >= 2) cut(across({node}), fault.lasts, false);
  NodeClock& clock = cluster_.clock(node);
  const bool steady_counts = !stale && fault.salt % 2 == 0;
  clock.set_steady(now, then.clocks.steady + (steady_counts ? now - then.taken : 0us));
  if (stale) {
    clock.set_wall(now, then.clocks.wall);
    later(fault.lasts, [&clock] { clock.correct(); });
  }
  cluster_.restore(node, *then.memory);
}

void Nemesis::begin_node_fault(const Fault& fault, NodeIndex node) {
  switch (fault.kind) {
    case FaultKind::kCrash:
      return crash(fault, node);
    case FaultKind::kPowerLoss:
    case FaultKind::kAllDown:
      return take_down(node, CrashKind::kHost, fault.lasts);
    case FaultKind::kMove:
      if (!cluster_.running(node)) return;
      take_down(node, CrashKind::kProcess, fault.lasts);
      return cluster_.move(node);
    case FaultKind::kPause:
      coverage_.reach(Mark::kNodePaused);
      return cluster_.pause(node, scheduler_.now() + fault.lasts);
    default:
      return replace_store(fault, node);
  }
}

// --- joins ---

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
      return cluster_.end_program(joiner);  // Whoever typed it gave up.
    case 1:
      return cluster_.network().reset_links(joiner);
    case 2:
      return take_down(sponsor, CrashKind::kHost, down);
    case 3:
      if (!cluster_.running(sponsor)) return;
      cluster_.crash_at(sponsor, Disk::Moment::kOperation, 1 + fault.salt % kOperationsMax, down);
      return later(fault.lasts, [this, sponsor] { cluster_.cancel_crash(sponsor); });
    case 4:
      return cut(across({joiner}), fault.lasts, true);
    default:
      return cut(across({sponsor}), fault.lasts, false);
  }
}

// --- the end ---

void Nemesis::break_permanently(const Fault& fault) {
  coverage_.reach(Mark::kMinorityBroken);
  const std::set<NodeIndex> side(fault.nodes.begin(), fault.nodes.end());
  Pairs outwards = across(side);
  std::erase_if(outwards, [&](const auto& pair) { return !side.contains(pair.first); });
  const Time never = Time::max() / 2;
  switch (fault.amount % kBrokenModes) {
    case kBrokenGone:
      for (const NodeIndex node : side) cluster_.stop_permanently(node);
      break;
    case kBrokenHung:
      for (const NodeIndex node : side) cluster_.pause(node, never);
      break;
    case kBrokenGoneWhileSending:
      for (const NodeIndex node : side) {
        cluster_.stop_permanently_at(node, 1 + fault.salt % kOperationsMax);
      }
      break;
    case 2:  // They hear and are not heard.
      for (const auto& [from, to] : outwards) cluster_.network().block(from, to);
      break;
    default:  // Their links come and go.
      flap(across(side), never, kFlapPeriod);
  }
}

void Nemesis::heal() {
  coverage_.reach(Mark::kHealed);
  ++heal_count_;
  Network& network = cluster_.network();
  network.unblock_all();
  network.reset_conditions();
  cluster_.api().reset_conditions();
  lying_.clear();
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    cluster_.cancel_crash(node);
    Disk& disk = cluster_.disk(node);
    disk.set_full(false);
    disk.set_lying(false);
    disk.fail_reads(0);
    disk.fail_commits(0, Disk::CommitOutcome::kNothing);
    cluster_.set_commit_mean(node, commit_mean_);
    cluster_.clock(node).correct();
    cluster_.resume(node);
    // Whoever runs it has it refilled by the others.
    if (cluster_.unreadable(node) && corrupted_.erase(node) > 0)
      cluster_.replace_contents(node, {});
    cluster_.start(node);
  }
  for (const Fault& fault : permanent_faults_) {
    broken_.insert(fault.nodes.begin(), fault.nodes.end());
    // Links are dialled again within two seconds, and a scan takes a moment.
    const bool sending = fault.amount % kBrokenModes == kBrokenGoneWhileSending;
    const std::uint64_t within = sending ? kBreaksWithin / 2 : kBreaksWithin;
    later(Duration(fault.salt % within), [this, fault] { break_permanently(fault); });
  }
}

}  // namespace simulation
