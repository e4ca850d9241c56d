// Benchmarks recovery with a large store: a restart after a crash, the fill of an empty peer, and
// reconciliation between two peers.
//
// It runs two real peers, and fills the first one's store before it starts. Traffic is the
// encrypted bytes that both send from their start until their states are equal, including
// handshakes and probes. Two empty peers provide the baseline.
//
// No process is left running, even after an error.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "crdt/base/result.h"
#include "node/bench/load/progress.h"
#include "node/bench/replication_figures.h"

namespace node::bench {

struct BenchRepairOptions {
  std::filesystem::path folder;
  std::filesystem::path binary;
  std::uint64_t channels = 100'000;
  std::string other_disk;  // See BenchReplicationOptions::other_disk.
};

[[nodiscard]] crdt::Result<RepairFigures> bench_repair(const BenchRepairOptions& options,
                                                       BenchProgress& progress);

}  // namespace node::bench
