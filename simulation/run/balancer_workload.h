// A load balancer that ranks the nodes by their readiness checks, as the shipped proxy files do.
// It reaches every node, and steers the requests of all other workloads until the plan ends.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "simulation/run/workload.h"

namespace simulation {

class BalancerWorkload final : public Workload {
 public:
  explicit BalancerWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster&) override {}  // Each round of checks is judged when it ends.

 private:
  // A node's responses in one round, up to the first check that it passes.
  using Replies = std::vector<node::HttpReply>;

  void begin_round();
  void ask(NodeIndex node);
  void steer();
  void judge(NodeIndex node);
  // Returns nothing if other faults than partitions could keep the node from its side.
  [[nodiscard]] std::optional<bool> is_on_larger_side(NodeIndex node) const;

  WorkloadContext context_;
  std::uint64_t round_ = 0;
  std::vector<Replies> replies_;  // By node.
  std::map<NodeIndex, Time> wrong_since_;
};

}  // namespace simulation
