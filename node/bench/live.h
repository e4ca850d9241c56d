// Sends slash commands at a fixed rate in the background of another benchmark.
//
// The sending thread gets real-time priority if the system permits it. Real clients run on other
// machines, so waiting for a core that the peers keep busy must not count as latency.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>

#include "crdt/base/result.h"
#include "node/bench/cluster.h"
#include "node/bench/load/latency.h"
#include "node/bench/load/load.h"
#include "node/cli/common/slack_request.h"

namespace node::bench {

class LiveTraffic {
 public:
  static constexpr double kRate = 200;  // Commands per second: a large workspace's busy hour.

  // Starts sending to `peer`, beginning with command number `first`. Numbers must not be reused,
  // because the peer treats a repeated command as a retry and writes nothing.
  [[nodiscard]] static crdt::Result<std::unique_ptr<LiveTraffic>> start(
      const cli::LocalCluster& cluster, int peer, std::uint64_t first);
  ~LiveTraffic() { static_cast<void>(end()); }

  // Stops sending. Returns the latencies, or the error of the first request that failed.
  [[nodiscard]] crdt::Result<LatencySummary> end();

  // Call these after end(). sent() returns the number of the first unused command.
  [[nodiscard]] std::uint64_t sent() const { return next_; }
  [[nodiscard]] bool realtime_priority() const { return realtime_priority_; }

 private:
  LiveTraffic(std::unique_ptr<LoadGenerator> generator, SignedRequests::Destination to,
              std::uint64_t first)
      : generator_(std::move(generator)),
        to_(std::move(to)),
        next_(first),
        thread_([this] { run(); }) {}

  void run();

  std::unique_ptr<LoadGenerator> generator_;
  SignedRequests::Destination to_;
  std::uint64_t next_;
  Latencies latencies_;
  std::string error_;
  bool realtime_priority_ = false;
  std::atomic<bool> stopping_ = false;
  std::thread thread_;  // Last, because it uses the other members.
};

}  // namespace node::bench
