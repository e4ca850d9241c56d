#include "simulation/plan/written_faults.h"

#include <algorithm>
#include <set>
#include <string>

namespace simulation {
namespace {

bool names_node(const Fault& fault, NodeIndex node) {
  return std::ranges::contains(fault.nodes, node);
}

// Each of the following functions returns the rest of a sentence about the fault, or "".

std::string fault_time_error(const Fault& fault, const Options& options) {
  const std::string end = "the plan's end, at " + to_text(options.length) + " (length_us)";
  if (fault.kind == FaultKind::kBroken) {
    return fault.at == options.length ? "" : "can only begin with " + end;
  }
  if (fault.at >= options.length) return "must begin before " + end;
  if (has_length(fault.kind) && fault.lasts == 0us) return "needs a length above 0 in for=";
  const bool goes_back = restores_memory(fault.kind) || fault.kind == FaultKind::kStoreRollback;
  if (goes_back && fault.lasts >= fault.at) {
    return "goes back by the time in for=, which must be less than " + to_text(fault.at);
  }
  return "";
}

std::string fault_nodes_error(const Fault& fault, const Plan& plan) {
  const std::uint64_t all = plan.options.nodes;
  std::set<NodeIndex> side(fault.nodes.begin(), fault.nodes.end());
  if (side.empty()) return "needs a node in nodes=";
  if (side.size() < fault.nodes.size()) return "names a node twice";
  const bool needs_peer = fault.kind <= FaultKind::kReplay || fault.kind == FaultKind::kClone;
  const std::uint64_t least = fault.kind == FaultKind::kRing     ? 4
                              : fault.kind == FaultKind::kBridge ? 3
                              : needs_peer                       ? 2
                                                                 : 1;
  if (all < least) return "needs a run with at least " + std::to_string(least) + " nodes";
  if (affects_all_nodes(fault.kind) && side.size() < all) {
    return "affects all nodes: leave out nodes=";
  }
  if (is_partition(fault.kind) && fault.kind != FaultKind::kSwizzle && side.size() == all) {
    return "cuts nothing: nodes= must name only one side";
  }
  if (fault.kind == FaultKind::kBridge) {
    side.erase(fault.salt % all);
    if (side.empty() || side.size() + 1 == all) {
      return "cuts nothing: salt= selects a side's only node as the bridge";
    }
  }
  const auto is_lasting = [](const Fault& one) {
    return one.kind == FaultKind::kBroken || one.kind == FaultKind::kCorruptStore;
  };
  for (const Fault& other : plan.faults) {
    if (is_lasting(other)) side.insert(other.nodes.begin(), other.nodes.end());
  }
  return is_lasting(fault) && side.size() == all ? "must leave one node intact" : "";
}

std::string fault_options_error(const Fault& fault, const Options& options) {
  if (is_about_slack(fault.kind) && options.slack_calls == 0) return "needs slack_calls=1";
  if (fault.kind == FaultKind::kProtocolViolation && options.members > 0) return "needs members=0";
  if (fault.kind == FaultKind::kSlowLink && fault.amount * 2ms <= options.delay_mean) {
    return "slows nothing: amount= times 2 ms must exceed delay_mean_us";
  }
  if (fault.kind == FaultKind::kSlowDisk && fault.amount % 100 * 3ms <= options.commit_mean) {
    return "slows nothing: amount=, up to 99, times 3 ms must exceed commit_mean_us";
  }
  return "";
}

std::string fault_target_error(const Fault& fault, NodeIndex node, const Plan& plan) {
  const std::string name(1, letter_of(node));
  const auto joins = [&](Time from, Time until) {
    return std::ranges::any_of(plan.operator_steps, [&](const OperatorStep& step) {
      return step.kind == OperatorAction::kJoin && step.subject == name && from <= step.at &&
             step.at <= until;
    });
  };
  if (fault.kind == FaultKind::kDuringJoin) {
    return joins(fault.at, plan.options.length) ? "" : "needs a later step that joins " + name;
  }
  if (affects_all_nodes(fault.kind)) return "";
  const bool needs_process =
      fault.kind == FaultKind::kHalfOpen ||
      (fault.kind >= FaultKind::kCrash && fault.kind <= FaultKind::kVmRollback);
  if (plan.options.members > 0 && node >= plan.options.members &&
      !joins(0us, needs_process ? fault.at : fault.at + fault.lasts)) {
    return "names " + name + ", which has not joined by then";
  }
  const bool down = std::ranges::any_of(plan.faults, [&](const Fault& other) {
    const bool stays_down = other.kind == FaultKind::kCrash
                                ? other.amount == kFullEffect
                                : crashes_nodes(other.kind) || other.kind == FaultKind::kMove;
    return stays_down && names_node(other, node) && other.at < fault.at &&
           fault.at <= other.at + other.lasts;
  });
  return needs_process && down ? "names " + name + ", which is still down" : "";
}

}  // namespace

bool has_length(FaultKind kind) {
  return kind != FaultKind::kHalfOpen && kind != FaultKind::kDiskError &&
         kind != FaultKind::kCorruptStore && kind != FaultKind::kBroken;
}

bool affects_all_nodes(FaultKind kind) {
  return kind == FaultKind::kRing || kind == FaultKind::kAllDown;
}

// simulation/nemesis gives these amounts their meaning.
std::uint64_t default_amount(FaultKind kind) {
  switch (kind) {
    case FaultKind::kRing:
    case FaultKind::kCrash:
      return kFullEffect;
    case FaultKind::kResets:
    case FaultKind::kFlips:
      return 2'236;  // Half of the segments.
    case FaultKind::kSlowLink:
      return 500;  // A mean delay of one second.
    case FaultKind::kSlowDisk:
      return 99;  // The slowest commits.
    default:
      return is_about_slack(kind) ? 990 : 0;  // Every call to Slack.
  }
}

// A bridge must not be the only node of its side.
std::uint64_t default_salt(const Fault& fault, const Options& options) {
  if (fault.kind != FaultKind::kBridge || fault.nodes.empty()) return 0;
  if (fault.nodes.size() + 1 >= options.nodes) return fault.nodes.front();
  NodeIndex bridge = 0;
  while (names_node(fault, bridge)) ++bridge;
  return bridge;
}

crdt::Result<void> admit_written_fault(Plan& plan, std::size_t index) {
  const Fault& fault = plan.faults.at(index);
  Options& options = plan.options;
  std::string error = fault_time_error(fault, options);
  if (error.empty()) error = fault_nodes_error(fault, plan);
  if (error.empty()) error = fault_options_error(fault, options);
  for (const NodeIndex node : fault.nodes) {
    if (error.empty()) error = fault_target_error(fault, node, plan);
  }
  if (!error.empty()) {
    return crdt::Error("the fault " + std::string(info_of(fault.kind).name) + ' ' + error);
  }
  // The cluster prepares for some kinds: it records bytes for a replay, and has seeds for a move.
  options.faults.insert(fault.kind);
  if (restores_memory(fault.kind)) prepare_for_vm_rollbacks(options);
  return {};
}

}  // namespace simulation
