#include "simulation/nemesis/nemesis.h"

#include <algorithm>

namespace simulation {
namespace {

// The dial, the link, two messages, the answer, and one step that comes after the join.
constexpr std::uint64_t kJoinSteps = 6;
constexpr std::uint64_t kStepMax = 20'000;  // Microseconds between two join steps.
// Microseconds. A permanent fault starts while other nodes are still catching up from its nodes.
constexpr std::uint64_t kBreaksWithin = 4'000'000;

}  // namespace

void Nemesis::schedule(const std::vector<Fault>& faults) {
  for (const Fault& fault : faults) {
    if (fault.kind == FaultKind::kBroken) {
      permanent_faults_.push_back(fault);
      if (fault.amount % kBrokenModes == kBrokenGoneWhileSending) network_.isolate_gradually(fault);
    } else {
      scheduler_.at(fault.at, [this, fault] {
        if (!timer_.healed()) begin(fault);
      });
    }
    nodes_.prepare(fault);
  }
}

void Nemesis::begin(const Fault& fault) {
  ++injected_;
  if (is_about_slack(fault.kind)) return network_.begin_slack_fault(fault);
  // Some faults start another partition halfway.
  timer_.active_until(fault.at + 2 * fault.lasts);
  if (fault.kind <= FaultKind::kSwizzle) return network_.begin_partition(fault);
  for (const NodeIndex node : fault.nodes) {
    if (fault.kind == FaultKind::kDuringJoin) {
      join_faults_[node] = {fault, fault.salt % kJoinSteps};
    } else if (fault.kind == FaultKind::kHalfOpen) {
      nodes_.restart_unnoticed(node);
    } else if (fault.kind <= FaultKind::kReplay) {
      network_.begin_link_fault(fault, node);
    } else if (fault.kind <= FaultKind::kVmRollback) {
      nodes_.begin_process_fault(fault, node);
    } else {
      nodes_.begin_disk_fault(fault, node);
    }
  }
}

// --- Joins ---

void Nemesis::on_join_step(NodeIndex joiner, NodeIndex sponsor) {
  const auto armed = join_faults_.find(joiner);
  if (armed == join_faults_.end() || timer_.healed() || armed->second.second-- > 0) return;
  const Fault fault = armed->second.first;
  join_faults_.erase(armed);
  coverage_.reach(CoveragePoint::kFaultDuringJoin);
  timer_.active_until(scheduler_.now() + 2 * fault.lasts);
  const Duration delay(fault.salt / kJoinSteps % kStepMax);
  timer_.later(delay, [this, fault, joiner, sponsor] { disrupt_join(fault, joiner, sponsor); });
}

void Nemesis::disrupt_join(const Fault& fault, NodeIndex joiner, NodeIndex sponsor) {
  const Duration down = std::max(fault.lasts / 4, NodeFaults::kDownMin);
  switch (fault.amount % 6) {
    case 0:
      return cluster_.machine(joiner).end_program();  // The operator interrupts the command.
    case 1:
      return cluster_.network().reset_links(joiner);
    case 2:
      return nodes_.take_down(sponsor, CrashKind::kHost, down);
    case 3:
      if (!process_of(sponsor).running()) return;
      faults_of(sponsor).crash_at(Disk::Moment::kOperation,
                                  1 + fault.salt % NodeFaults::kOperationsMax, down);
      return timer_.later(fault.lasts, [this, sponsor] { faults_of(sponsor).cancel_crash(); });
    case 4:
      return network_.isolate(joiner, fault.lasts, true);
    default:
      return network_.isolate(sponsor, fault.lasts);
  }
}

// --- Healing and permanent faults ---

void Nemesis::break_permanently(const Fault& fault) {
  coverage_.reach(CoveragePoint::kMinorityBroken);
  const std::set<NodeIndex> side(fault.nodes.begin(), fault.nodes.end());
  switch (fault.amount % kBrokenModes) {
    case kBrokenGone:
      for (const NodeIndex node : side) process_of(node).stop_permanently();
      break;
    case kBrokenHung:
      for (const NodeIndex node : side) process_of(node).pause(kForever);
      break;
    case kBrokenGoneWhileSending:
      for (const NodeIndex node : side) {
        faults_of(node).stop_permanently_at(1 + fault.salt % NodeFaults::kOperationsMax);
      }
      break;
    case 2:
      network_.mute_permanently(side);
      break;
    default:
      flapping_ = true;
      network_.flap_permanently(side);
  }
}

void Nemesis::heal() {
  coverage_.reach(CoveragePoint::kHealed);
  timer_.heal();
  network_.heal();
  nodes_.heal();
  for (const Fault& fault : permanent_faults_) {
    ++injected_;
    broken_.insert(fault.nodes.begin(), fault.nodes.end());
    // Links are redialled within two seconds, and a scan follows at once.
    const bool sending = fault.amount % kBrokenModes == kBrokenGoneWhileSending;
    const std::uint64_t within = sending ? kBreaksWithin / 2 : kBreaksWithin;
    timer_.later(Duration(fault.salt % within), [this, fault] { break_permanently(fault); });
  }
}

}  // namespace simulation
