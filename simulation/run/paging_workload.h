// Alerts, events and heartbeats that page, maintenance windows, a provider that fails for some
// peers, and people who sometimes acknowledge. The headers in simulation/paging state the checks.
//
// After healing, the heartbeats resume and stop once more, and the remaining windows are ended.
// Then every alert that must be firing is on an open incident and has been paged, and no other
// alert is firing on a timeline or a page.
#pragma once

#include <optional>
#include <vector>

#include "simulation/core/random_stream.h"
#include "simulation/paging/senders.h"
#include "simulation/run/workload.h"

namespace simulation {

class PagingWorkload final : public Workload {
 public:
  explicit PagingWorkload(WorkloadContext context);

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  enum class Reach { kWorks, kRefused, kHangs, kLosesAnswers };

  struct PeerState {
    std::optional<std::uint64_t> epoch{};
    Time works_since{};
    Time sends_since{};
    std::optional<PagingView> view{};
    std::uint64_t writes = 0;  // Its disk's write count when the view was read.
  };

  [[nodiscard]] Reach reach_of(NodeIndex peer) const;
  [[nodiscard]] bool has_disk_fault(NodeIndex peer) const;
  [[nodiscard]] Time clock_set_at() const;
  // It is empty if the store cannot be read.
  [[nodiscard]] PagingView view_of_peer(NodeIndex peer) const;
  void receive(NodeIndex sender, const slack::HttpCall& call, const slack::OnHttpResult& on_result);
  void sample();
  void sample_peer(NodeIndex peer);
  void beat_again(const HealedCluster& healed);
  void end_windows(NodeIndex peer);
  [[nodiscard]] std::optional<Failure> check_healed(NodeIndex peer, Coverage& coverage);

  WorkloadContext context_;
  RandomStream random_;
  PagingChecks checks_;
  HeartbeatChecks heartbeats_;
  PagingSenders senders_;
  std::vector<PeerState> peers_;
  std::optional<Time> settled_at_;  // When the repairs after healing are complete.
  bool audited_ = false;
};

}  // namespace simulation
