// Acknowledgement: time to answer Slack's commands while Slack's Web API hangs
//
// Three peer processes with the generated configuration call a Web API on loopback that accepts
// connections and never answers. Commands for 200 declared incidents arrive at a fixed rate, a
// third at each peer. Latency counts from the time at which a command was due.
#include <atomic>

#include "node/bench/load/system.h"
#include "tests/bench/arguments.h"
#include "tests/bench/command_mix.h"
#include "tests/bench/stopwatch.h"

namespace {

using tests::LocalCluster;

constexpr double kAcknowledgementTargetMs = 50;

void measure_acknowledgement(const bench::Sizes& sizes) {
  std::atomic<std::size_t> hanging_calls = 0;
  const auto slack = node::cli::DemoSlack::open().value();
  slack->filter_requests([&](const node::HttpRequest&) {
    ++hanging_calls;
    return false;
  });
  const LocalCluster cluster = tests::start_invited({.slack_api_url = slack->url()});
  tests::await_convergence(cluster);
  bench::declare_incidents(cluster);

  const std::vector<pid_t> pids = cluster.processes();
  const auto cpu_before = node::bench::cpu_time_of(pids).value();
  node::bench::Latencies latencies = bench::run_command_mix(cluster, 0, sizes[0], sizes[1]);
  const std::chrono::duration<double, std::micro> cpu =
      node::bench::cpu_time_of(pids).value() - cpu_before;
  if (hanging_calls == 0) throw std::runtime_error("the peers never called the Web API");
  tests::await_convergence(cluster);

  const auto summary = latencies.summary();
  std::printf("Acknowledgement: %zu commands at %zu per second, %zu unanswered Web API calls\n",
              latencies.count(), sizes[1], hanging_calls.load());
  bench::row("p50", summary.p50_ms, "ms", 0, "");
  bench::row("p99", summary.p99_ms, "ms", kAcknowledgementTargetMs, "");
  bench::row("p99.9", summary.p99_9_ms, "ms", 0, "");
  bench::row("maximum", summary.max_ms, "ms", 0, "");
  bench::row("CPU per command", cpu.count() / static_cast<double>(latencies.count()), "us", 0,
             "all three peers");
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "acknowledgement [SECONDS [COMMANDS_PER_SECOND]]",
                               {60, 500}, measure_acknowledgement);
}
