// Gives each node a site with its own proxy, and stops proxies now and then. In half of the runs,
// no node can reach the address of its own site. After healing, these promises must hold:
//
// 1. While every proxy works, every peer says so, and no self-alert blames an address.
// 2. When one proxy stops, every peer knows within 30 seconds, and blames no other address. Within
//    five minutes, exactly one self-alert names it.
//
// They are excused if some nodes never recover, because the rest may not be a majority.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "simulation/core/random_stream.h"
#include "simulation/run/workload.h"

namespace simulation {

class SiteWorkload final : public Workload {
 public:
  explicit SiteWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  void pass_on(NodeIndex from, const slack::HttpCall& probe, const slack::OnHttpResult& on_result);
  // `stopped` is the site whose proxy is down.
  void expect_states(const HealedCluster& healed, std::optional<NodeIndex> stopped);
  void expect_alerts(const HealedCluster& healed, std::optional<NodeIndex> stopped);
  void fail(const std::string& detail);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "sites"};
  bool reaches_own_site_ = random_.chance(1, 2);
  std::multiset<std::string> stopped_;  // The addresses whose proxies are down.
};

}  // namespace simulation
