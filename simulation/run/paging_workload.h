// Alerts that page, people who react to them, operators who change the settings, and a provider
// that fails. The headers in simulation/paging state the checks.
//
// After healing, the heartbeats resume and stop once more, and the alerts that still fire go
// through another round. The checks then judge the whole run. At last the senders end all alerts,
// so that the cluster can become quiet.
#pragma once

#include <optional>
#include <vector>

#include "simulation/paging/observer.h"
#include "simulation/paging/senders.h"
#include "simulation/run/workload.h"

namespace simulation {

class PagingWorkload final : public Workload {
 public:
  explicit PagingWorkload(WorkloadContext context);

  void schedule() override;
  void audit(const HealedCluster& healed) override;
  void report(std::vector<PagedAlert>& alerts) const override;

 private:
  void beat_again(const HealedCluster& healed);
  [[nodiscard]] std::optional<Failure> check_listing(const HealedCluster& healed);
  [[nodiscard]] std::optional<Failure> check_histories(const HealedCluster& healed);
  void end_all(NodeIndex peer);

  WorkloadContext context_;
  PagingLedger ledger_;
  Arrivals arrivals_;
  PagingObserver observer_;
  PagingSenders senders_;
};

}  // namespace simulation
