// What a proxy does with the peers behind it.
#pragma once

#include <optional>

#include "simulation/cluster/cluster.h"

namespace simulation {

inline constexpr Duration kProxyChecksEvery = 20s;

// A peer that is cut off and gets no such check repeats its pages less often.
void check_as_proxy(NodeProcess& process);

// Passes a probe of a public address to the first running member from `preferred` on. Without
// `preferred`, the proxy is dead, and the probe times out.
void pass_probe_on(Cluster& cluster, Scheduler& scheduler, std::optional<NodeIndex> preferred,
                   const slack::HttpCall& probe, const slack::OnHttpResult& on_result);

}  // namespace simulation
