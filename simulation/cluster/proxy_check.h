// A proxy's check of a peer. A peer that is cut off and gets none repeats its pages less often.
#pragma once

#include "simulation/cluster/node_process.h"

namespace simulation {

inline constexpr Duration kProxyChecksEvery = 20s;

inline void check_as_proxy(NodeProcess& process) {
  if (process.running())
    process.request({.method = "GET", .target = "/readyz"}, [](const auto&) {});
}

}  // namespace simulation
