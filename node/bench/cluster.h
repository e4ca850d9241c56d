// Sets up and observes a LocalCluster for the benchmarks of replication.
//
// Each peer's folder is laid out as by `muster init` and `muster join`, with the default
// configuration. Events are read from the peers' ordinary logs, so observing them adds no load.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"
#include "gossip/roster/entry.h"
#include "node/demo/harness/local_cluster.h"

namespace node::bench {

inline constexpr const char* kBenchClusterName = "bench";

// Writes the folders of peers that are all on the roster from the start. If `removals` is given, it
// receives for each peer the signed entry that removes it. REQUIRES that `folder` has no peers.
[[nodiscard]] crdt::Result<cli::LocalCluster> create_with_roster(
    const std::filesystem::path& folder, const std::filesystem::path& binary, int peers,
    std::map<int, crdt::Record>* removals = nullptr);

// Waits until every peer reaches all others, perhaps through a third, and no link lags.
[[nodiscard]] crdt::Result<void> await_links(const cli::LocalCluster& cluster,
                                             std::chrono::milliseconds timeout);

class PeerLogs {
 public:
  // Log times are wall time in milliseconds.
  using OnLine =
      std::function<void(int peer, crdt::WallTime logged_at, std::string_view level_and_text)>;
  // Reports each line that a peer has logged since the previous call.
  void read(const cli::LocalCluster& cluster, const OnLine& on_line);

 private:
  std::map<int, std::uintmax_t> bytes_read_;  // By peer.
};

}  // namespace node::bench
