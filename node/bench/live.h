// LiveTraffic: slash commands at a fixed rate beside whatever else a benchmark does.
//
// Shape    a thread of its own, which waits for no core where the system permits that: people wait
//          on machines of their own, not for a core that busy peers share here.
// Errors   those of the first request that failed, at the end.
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
  static constexpr double kRate = 200;  // Commands a second: a busy hour of a large workspace.

  // To `peer`. Of all commands that would come, from number `first` on: what was sent before would
  // be a retry, which writes nothing.
  [[nodiscard]] static crdt::Result<std::unique_ptr<LiveTraffic>> start(const BenchCluster& cluster,
                                                                        int peer,
                                                                        std::uint64_t first);
  ~LiveTraffic() { static_cast<void>(end()); }

  // What was measured since the start; an Error where a request failed.
  [[nodiscard]] crdt::Result<LatencySummary> end();

  // After the end: the number of the first command that was not sent, and whether the thread waited
  // for no core.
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
  std::thread thread_;  // Last: it uses all of them.
};

}  // namespace node::bench
