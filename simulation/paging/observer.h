// Plays the paging provider, and records its requests and the state of the cluster in the ledger.
#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/random_stream.h"
#include "simulation/paging/ledger.h"

namespace simulation {

class PagingObserver {
 public:
  // All arguments must outlive this object.
  PagingObserver(const Plan& plan, Cluster& cluster, Scheduler& scheduler, Arrivals& arrivals,
                 PagingLedger& ledger)
      : plan_(plan),
        cluster_(cluster),
        scheduler_(scheduler),
        arrivals_(arrivals),
        ledger_(ledger),
        random_(plan.options.seed, "paging"),
        peers_(cluster.size()) {}

  // REQUIRES that the time is 0.
  void start();
  // Stops recording. The provider keeps answering.
  void stop() { stopped_ = true; }

 private:
  struct Peer {
    std::optional<std::uint64_t> epoch{};
    MachineRole role = MachineRole::kEmpty;
    Duration clock_ahead{};
    Time works_since{};
    std::deque<StoreMark> marks{};  // Of the latest moments.
  };

  [[nodiscard]] ProviderState provider_for(NodeIndex peer) const;
  [[nodiscard]] bool has_fault(NodeIndex peer, FaultKind first, FaultKind last) const;
  [[nodiscard]] std::vector<bool> side_of(NodeIndex peer) const;
  [[nodiscard]] bool is_connected(const PagingMoment& moment, NodeIndex from, NodeIndex to) const;
  void receive(NodeIndex sender, const slack::HttpCall& call, const slack::OnHttpResult& on_result);
  void sample();
  void sample_isolation(NodeIndex index, PagingMoment& moment);
  void sample_peer(NodeIndex index, PagingMoment& moment);

  const Plan& plan_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Arrivals& arrivals_;
  PagingLedger& ledger_;
  RandomStream random_;
  std::vector<Peer> peers_;
  bool stopped_ = false;
};

}  // namespace simulation
