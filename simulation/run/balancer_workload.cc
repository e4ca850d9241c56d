#include "simulation/run/balancer_workload.h"

#include <algorithm>
#include <set>

#include "node/core/balancer_checks.h"
#include "simulation/check/bounds.h"
#include "simulation/nemesis/nemesis.h"

namespace simulation {
namespace {

constexpr Duration kBalancerRound = 500ms;
// Leaves a proxy one second of the five in which it must use one side.
constexpr Duration kWrongSideMax = 4s;

bool is_in_smaller_part(Cluster& cluster, const Fault& partition, NodeIndex node) {
  const std::set<NodeIndex> named(partition.nodes.begin(), partition.nodes.end());
  const std::size_t size = named.contains(node) ? named.size() : cluster.size() - named.size();
  if (2 * size != cluster.size()) return 2 * size < cluster.size();
  std::map<gossip::PublicKey, NodeIndex> by_key;
  for (NodeIndex each = 0; each < cluster.size(); ++each)
    by_key[gossip::public_key_of(cluster.machine(each).config().gossip.identity)] = each;
  return named.contains(by_key.begin()->second) != named.contains(node);
}

}  // namespace

void BalancerWorkload::schedule() {
  if (context_.plan.options.balancer > 0) begin_round();
}

void BalancerWorkload::begin_round() {
  ++round_;
  if (context_.scheduler.now() + kBalancerRound >= context_.plan.options.length)
    return context_.cluster.placement().prefer({});
  replies_.assign(context_.cluster.size(), {});
  for (NodeIndex node = 0; node < replies_.size(); ++node) ask(node);
  context_.scheduler.after(kBalancerRound, [this] {
    steer();
    for (NodeIndex node = 0; node < replies_.size(); ++node) judge(node);
    begin_round();
  });
}

void BalancerWorkload::ask(NodeIndex node) {
  context_.cluster.machine(node).process().request(
      {.method = "GET", .target = node::kBalancerChecks.at(replies_[node].size())},
      [this, node, round = round_](const std::optional<node::HttpReply>& reply) {
        if (!reply || round != round_) return;
        replies_[node].push_back(*reply);
        if (reply->status == 200 || replies_[node].size() == node::kBalancerChecks.size()) return;
        context_.scheduler.after(0us, [this, node, round] {
          if (round == round_) ask(node);
        });
      });
}

// Nodes that are not preferred may be on different sides, so only one of them is used.
void BalancerWorkload::steer() {
  std::set<NodeIndex> best;
  for (std::size_t asked = 1; asked <= node::kBalancerChecks.size() && best.empty(); ++asked) {
    for (NodeIndex node = 0; node < replies_.size(); ++node) {
      const bool passes = replies_[node].size() == asked && replies_[node].back().status == 200;
      if (passes && (asked == 1 || best.empty())) best.insert(node);
    }
  }
  context_.cluster.placement().prefer(std::move(best));
}

std::optional<bool> BalancerWorkload::is_on_larger_side(NodeIndex node) const {
  const Options& options = context_.plan.options;
  // Operators change the members. A tree learns of distant nodes from the failure detector.
  if (options.members > 0 || options.sparse()) return std::nullopt;
  const Time now = context_.scheduler.now();
  bool is_disturbed = probes_are_late(options);
  int partitions = 0;
  for (const Fault& fault : context_.plan.faults) {
    if (fault.kind == FaultKind::kBroken) is_disturbed = true;
    if (fault.at > now || is_about_slack(fault.kind)) continue;
    if (fault.kind == FaultKind::kPartition && now < fault.at + fault.lasts) {
      if (is_in_smaller_part(context_.cluster, fault, node)) return false;
      ++partitions;
    } else if (now < fault.at + 2 * fault.lasts + Nemesis::kRecoveryTime ||
               fault.kind > FaultKind::kPowerLoss) {
      is_disturbed = true;  // Faults of stores and clocks can have effects much later.
    }
  }
  return is_disturbed || partitions > 1 ? std::nullopt : std::optional(true);
}

void BalancerWorkload::judge(NodeIndex node) {
  const std::optional<bool> is_larger = is_on_larger_side(node);
  const Replies& replies = replies_[node];
  const bool runs =
      context_.coverage.runs_unless(!is_larger || replies.empty(), Check::kLargerSideIsPreferred);
  if (!runs || replies.front().body != (is_larger == true ? "minority\n" : "ready\n")) {
    wrong_since_.erase(node);
    return;
  }
  const Time now = context_.scheduler.now();
  if (now - wrong_since_.try_emplace(node, now).first->second < kWrongSideMax) return;
  const std::string detail = is_larger == true ? " is on the larger side, and is not preferred"
                                               : " is on the smaller side, and is preferred";
  context_.verdict.fail({Check::kLargerSideIsPreferred, letter_of(node) + detail, now});
}

}  // namespace simulation
