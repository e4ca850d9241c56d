// Runs the replication benchmark's events and crash against the same number of serf agents.
//
// The agents use serf's LAN profile on loopback. Each streams its events over an RPC connection, so
// nothing is polled and no handler process is started. If serf is missing or fails,
// SerfFigures::absent gives the reason.
//
// The RPC protocol is that of serf 0.9, a stream of MessagePack values:
// https://github.com/hashicorp/serf
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "node/bench/replication_figures.h"

namespace node::bench {

struct BenchSerfOptions {
  std::string program;  // If empty, PATH is searched.
  std::filesystem::path folder;
  std::uint64_t nodes = 3;
  std::uint64_t events = 20;
  double idle_seconds = 20;      // 0 skips the idle measurement.
  bool private_network = false;  // No other process uses the loopback interface.
};

[[nodiscard]] SerfFigures bench_serf(const BenchSerfOptions& options);

}  // namespace node::bench
