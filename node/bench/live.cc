#include "node/bench/live.h"

#include <pthread.h>
#include <sched.h>

#include <chrono>
#include <utility>

#include "node/bench/load/store.h"
#include "slack/workspace/inbound/request.h"

namespace node::bench {
namespace {

constexpr std::uint64_t kLiveChannels = 1'000;
constexpr std::size_t kLiveConnections = 8;

bool set_realtime_priority() {
  sched_param priority{};
  priority.sched_priority = ::sched_get_priority_min(SCHED_RR);
  return ::pthread_setschedparam(::pthread_self(), SCHED_RR, &priority) == 0;
}

}  // namespace

crdt::Result<std::unique_ptr<LiveTraffic>> LiveTraffic::start(const cli::LocalCluster& cluster,
                                                              int peer, std::uint64_t first) {
  const std::uint16_t port = cluster[peer].slack_port();
  auto generator = LoadGenerator::connect("127.0.0.1", port, kLiveConnections);
  if (!generator) return generator.error();
  return std::unique_ptr<LiveTraffic>(
      new LiveTraffic(std::move(*generator),
                      {"127.0.0.1:" + std::to_string(port), std::string(slack::kCommandsPath),
                       cluster.signing_secret()},
                      first));
}

crdt::Result<LatencySummary> LiveTraffic::end() {
  stopping_ = true;
  if (thread_.joinable()) thread_.join();
  if (!error_.empty()) return crdt::Error("live traffic: " + error_);
  return latencies_.summary();
}

void LiveTraffic::run() {
  realtime_priority_ = set_realtime_priority();
  // No other traffic writes to these channels.
  const Workload workload({Workload::Kind::kAdds, kLiveChannels, kFilledTasks, "/ir"});
  LoadGenerator::Plan plan;
  plan.rate = kRate;
  plan.duration = std::chrono::milliseconds(500);
  constexpr auto kCount = static_cast<std::uint64_t>(kRate);  // Twice what the plan sends.
  for (; !stopping_; next_ += kCount) {
    const auto requests = SignedRequests::sign(to_, workload, {next_, kCount, kRate});
    const LoadResult result = generator_->run(requests, plan);
    latencies_.add(result.latencies);
    if (result.errors > 0 && error_.empty()) error_ = result.first_error;
  }
}

}  // namespace node::bench
