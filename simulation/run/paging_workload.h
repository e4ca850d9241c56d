// Alerts that page, a provider that fails for some peers, and people who sometimes acknowledge.
#pragma once

#include <string>

#include "simulation/core/dice.h"
#include "simulation/paging/checks.h"
#include "simulation/run/workload.h"

namespace simulation {

class PagingWorkload final : public Workload {
 public:
  explicit PagingWorkload(WorkloadContext context);

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  enum class Reach { kWorks, kRefused, kHangs, kLosesAnswers };

  [[nodiscard]] Reach reach_of(NodeIndex peer) const;
  [[nodiscard]] bool has_disk_fault(NodeIndex peer) const;
  void configure(NodeIndex peer);
  void fire(const std::string& group, Time start, NodeIndex peer, int attempts_left);
  void receive(NodeIndex sender, const slack::HttpCall& call, const slack::OnHttpResult& on_result);
  void sample();

  WorkloadContext context_;
  Dice dice_;
  PagingChecks checks_;
  std::vector<bool> configured_;
  bool audited_ = false;
};

}  // namespace simulation
