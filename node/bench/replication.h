// `muster bench replication`: measures how quickly a write, a crash and a removal reach all peers,
// and the network traffic involved.
//
// It runs real peers on loopback (node/bench/cluster.h), in a private network namespace if the
// kernel allows one. The parts run in order: start, writes, copies, idle, crash, removal.
//
// No peer is polled during a measurement. A write is timed by its response to wait=all. Crashes and
// removals are timed from the peers' logs. Traffic comes from the counters of the loopback
// interface and the peers.
//
// No process or folder is left behind, even after an error.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "crdt/base/result.h"
#include "node/bench/replication_figures.h"

namespace node::bench {

struct BenchReplicationOptions {
  std::filesystem::path binary;  // The `muster` program that the peers run.
  std::uint64_t peers = 3;
  std::uint64_t writes = 100;
  double idle_seconds = 20;  // 0 skips the idle measurement.
  std::string other_disk;    // If set, new peers are also filled in this folder.
  std::string dir;  // The parent of the scratch folder. Empty selects the temporary directory.
  bool keep = false;
  std::string serf;  // The path of serf. If empty, PATH is searched.
  bool compare_with_serf = true;
  std::uint64_t channels = 0;  // The store size for the repair part. 0 skips that part.
};

[[nodiscard]] crdt::Result<ReplicationFigures> bench_replication(
    const BenchReplicationOptions& options);

}  // namespace node::bench
