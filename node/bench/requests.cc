#include "node/bench/requests.h"

#include <unistd.h>
#include <thread>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

#include "node/bench/load/disk.h"
#include "node/bench/load/load.h"
#include "node/bench/load/scratch.h"
#include "node/bench/load/system.h"
#include "node/bench/raw_store.h"
#include "node/demo/harness/local_cluster.h"
#include "node/os/named_file.h"
#include "slack/workspace/inbound/request.h"

namespace node::bench {
namespace {

using std::chrono::microseconds;

constexpr std::chrono::seconds kWarmUp{1};
constexpr std::uint64_t kWarmUpRequests = 60'000;  // One second at the highest rate measured.
constexpr double kSpareRequestFactor = 1.5;        // The rate can still rise after the warm-up.
constexpr std::chrono::milliseconds kBaselineDuration{1500};
constexpr std::chrono::seconds kSettle{30};
constexpr std::chrono::seconds kQuietFor{4};
constexpr int kIdleServerPercent = 2;  // Of a core.

struct Measured {
  LoadResult load;
  std::optional<std::chrono::nanoseconds> server_cpu;
  double generator_percent = 0;
  double other_percent = 0;
};

// Returns the servers' CPU time once they have been nearly idle for `span`, or after kSettle.
crdt::Result<std::chrono::nanoseconds> cpu_time_when_quiet(const std::vector<pid_t>& servers,
                                                           microseconds span) {
  auto time = cpu_time_of(servers);
  for (microseconds waited{0}; time && !servers.empty() && waited < kSettle; waited += span) {
    std::this_thread::sleep_for(span);
    const auto before = std::exchange(time, cpu_time_of(servers));
    if (time && *time - *before < span * kIdleServerPercent / 100) break;
  }
  return time;
}

// Runs the generator once. The servers' CPU time includes the work that they defer.
crdt::Result<Measured> measure(LoadGenerator& generator, const SignedRequests& requests,
                               const LoadGenerator::Plan& plan, const std::vector<pid_t>& servers) {
  const auto server_began = cpu_time_of(servers);
  if (!server_began) return server_began.error();
  const auto own_began = cpu_time_of(::getpid());
  const auto busy_began = busy_time();
  Measured measured;
  measured.load = generator.run(requests, plan);
  const auto server_ended = cpu_time_of(servers);
  if (!server_ended) return crdt::Error("a server exited under load");
  const auto own_ended = cpu_time_of(::getpid());
  const auto busy_ended = busy_time();
  const auto server = *server_ended - *server_began;
  const auto quiet = cpu_time_when_quiet(servers, std::min<microseconds>(plan.duration, kQuietFor));
  if (!quiet) return crdt::Error("a server exited under load");
  if (!servers.empty()) measured.server_cpu = *quiet - *server_began;
  if (!own_began || !own_ended || !busy_began || !busy_ended || measured.load.seconds <= 0) {
    return crdt::Error("cannot read this machine's CPU statistics");
  }
  const auto percent = [&](std::chrono::duration<double> time) {
    return 100 * time.count() / measured.load.seconds;
  };
  measured.generator_percent = percent(*own_ended - *own_began);
  const double busy = percent(*busy_ended - *busy_began);
  // System CPU time is rounded to ticks, so the difference can be negative.
  measured.other_percent = std::max(0.0, busy - measured.generator_percent - percent(server));
  return measured;
}

BenchFigures figures_of(const BenchRequestsOptions& options, const Measured& measured) {
  const LoadResult& load = measured.load;
  BenchFigures figures;
  figures.target = options.target;
  figures.connections = options.connections;
  figures.peers = options.target.empty() ? options.peers : 0;
  figures.rate = options.rate;
  figures.seconds = load.seconds;
  figures.requests = load.completed;
  figures.errors = load.errors;
  figures.first_error = load.first_error;
  figures.requests_per_second = load.requests_per_second();
  figures.latency = load.latencies.summary();
  if (measured.server_cpu && load.completed > 0) {
    figures.cpu_us_per_request =
        std::chrono::duration<double, std::micro>(*measured.server_cpu).count() /
        static_cast<double>(load.completed);
  }
  figures.generator_cpu_percent = measured.generator_percent;
  figures.other_cpu_percent = measured.other_percent;
  return figures;
}

LoadGenerator::Plan plan_of(const BenchRequestsOptions& options) {
  LoadGenerator::Plan plan;
  plan.duration =
      std::chrono::duration_cast<microseconds>(std::chrono::duration<double>(options.seconds));
  plan.rate = options.rate;
  return plan;
}

// Runs the warm-up, calls `on_warm`, and then runs the measurement.
template <class OnWarm>
crdt::Result<Measured> warm_up_and_measure(const BenchRequestsOptions& options,
                                           LoadGenerator& generator,
                                           const SignedRequests::Destination& destination,
                                           const Workload& workload,
                                           const std::vector<pid_t>& servers, OnWarm on_warm) {
  LoadGenerator::Plan plan = plan_of(options);
  plan.duration = kWarmUp;
  const auto first =
      SignedRequests::sign(destination, workload, {0, kWarmUpRequests, double{kWarmUpRequests}});
  const LoadResult warm = generator.run(first, plan);
  if (warm.completed == 0) return crdt::Error("no request succeeded: " + warm.first_error);
  const double rate = options.rate > 0 ? options.rate : warm.requests_per_second();
  const double spare = options.rate > 0 ? 1 : kSpareRequestFactor;
  const auto count = static_cast<std::uint64_t>(rate * spare * options.seconds) + 1;
  const auto requests = SignedRequests::sign(destination, workload, {warm.sent, count, rate});
  if (auto ready = on_warm(); !ready) return ready.error();
  return measure(generator, requests, plan_of(options), servers);
}

// The benchmark starts its own peers when it has no --target. Peer 1 gets the load.

SignedRequests::Destination destination_in(const cli::LocalCluster& own) {
  return {"127.0.0.1:" + std::to_string(own[1].slack_port()), std::string(slack::kCommandsPath),
          own.signing_secret()};
}

// Reads a counter from the peer's status, such as "/system/commits".
crdt::Result<std::uint64_t> status_counter(cli::LocalPeer& peer, const char* pointer) {
  const auto status = peer.admin().ask("GET", "/status");
  if (!status) return status.error();
  const auto at = nlohmann::json::json_pointer(pointer);
  if (status->contains(at)) return status->at(at).get<std::uint64_t>();
  return crdt::Error(std::string("the peer's status does not count ") + pointer);
}

crdt::Result<void> fill(const cli::LocalCluster& own, LoadGenerator& generator,
                        const Workload& workload) {
  const auto requests = SignedRequests::sign_fill(destination_in(own), workload);
  LoadGenerator::Plan plan;
  plan.duration = std::chrono::minutes(2);
  const LoadResult result = generator.run(requests, plan);
  if (result.completed == requests.size()) return own.settle(kSettle);
  return crdt::Error("the channels could not be filled: " + result.first_error);
}

crdt::Result<BenchFigures> run_own(const BenchRequestsOptions& options) {
  const auto folder = ScratchFolder::make(options.dir, options.keep);
  if (!folder) return folder.error();
  const auto own = cli::LocalCluster::create({.folder = (*folder)->path(),
                                              .binary = options.binary,
                                              .peers = static_cast<int>(options.peers)});
  if (!own) return own.error();
  if (auto started = own->start_all(); !started) return started.error();
  if (auto settled = own->settle(kSettle); !settled) return settled.error();
  auto generator = LoadGenerator::connect("127.0.0.1", (*own)[1].slack_port(), options.connections);
  if (!generator) return generator.error();
  const Workload workload({Workload::Kind::kIncidents, options.channels, options.tasks, "/ir"});
  if (auto filled = fill(*own, **generator, workload); !filled) return filled.error();
  std::uint64_t commits = 0;
  std::uint64_t changes = 0;
  const auto count = [&]() -> crdt::Result<void> {
    if (auto settled = own->settle(kSettle); !settled) return settled.error();
    const auto committed = status_counter((*own)[1], "/system/commits");
    const auto changed = status_counter((*own)[1], "/counters/changes");
    if (!committed) return committed.error();
    if (!changed) return changed.error();
    commits = *committed - commits;
    changes = *changed - changes;
    return {};
  };
  const auto measured = warm_up_and_measure(options, **generator, destination_in(*own), workload,
                                            own->processes(), count);
  if (!measured) return measured.error();
  BenchFigures figures = figures_of(options, *measured);
  double rss = 0;
  for (const pid_t process : own->processes()) rss += rss_anon_mib(process).value_or(0);
  figures.rss_anon_mib = rss;
  if (auto counted = count(); !counted) return counted.error();
  figures.requests_without_change = figures.requests - std::min(changes, figures.requests);
  if (commits > 0) {
    figures.batch_mean = static_cast<double>(figures.requests) / static_cast<double>(commits);
  }
  return figures;
}

// Measures the running server that --target names.

crdt::Result<BenchFigures> run_target(const BenchRequestsOptions& options) {
  const auto url = parse_url(options.target);
  if (!url) return url.error();
  const auto secret = read_first_line(options.secret_file);
  if (!secret) return secret.error();
  const SignedRequests::Destination destination{
      url->host + ":" + std::to_string(url->port),
      url->target == "/" ? std::string(slack::kCommandsPath) : url->target, *secret};
  auto generator = LoadGenerator::connect(url->host, url->port, options.connections);
  if (!generator) return generator.error();
  const Workload workload(
      {Workload::Kind::kAdds, options.channels, options.tasks, options.command});
  const std::vector<pid_t> servers(options.pids.begin(), options.pids.end());
  const auto measured = warm_up_and_measure(options, **generator, destination, workload, servers,
                                            [] { return crdt::Result<void>(); });
  if (!measured) return measured.error();
  BenchFigures figures = figures_of(options, *measured);
  double rss = 0;
  for (const pid_t process : servers) rss += rss_anon_mib(process).value_or(0);
  if (!servers.empty()) figures.rss_anon_mib = rss;
  return figures;
}

crdt::Result<Baselines> measure_baselines(const BenchRequestsOptions& options, double batch_mean) {
  const auto folder = ScratchFolder::make(options.dir, options.keep);
  if (!folder) return folder.error();
  const std::filesystem::path& path = (*folder)->path();
  const Workload workload({Workload::Kind::kIncidents, options.channels, options.tasks, "/ir"});
  const auto recording = record_writes(workload, kRecordedMax);
  if (!recording) return recording.error();
  const auto batch = static_cast<std::size_t>(std::max(1.0, batch_mean + 0.5));
  const auto group = raw_commit_rate(path / "group", *recording, batch, kBaselineDuration);
  if (!group) return group.error();
  const auto single = raw_commit_rate(path / "single", *recording, 1, kBaselineDuration);
  if (!single) return single.error();
  const auto syncs = fdatasync_per_second(path, kBaselineDuration);
  if (!syncs) return syncs.error();
  return Baselines{group->writes_per_second,    group->cpu_us_per_write,
                   single->writes_per_second,   *syncs,
                   recording->rows_per_request, recording->bytes_per_request};
}

double order_of(const BenchFigures& figures) {
  return figures.cpu_us_per_request.value_or(figures.requests_per_second);
}

}  // namespace

crdt::Result<BenchFigures> bench_requests(const BenchRequestsOptions& options) {
  const bool own = options.target.empty();
  std::vector<BenchFigures> runs;
  for (std::uint64_t i = 0; i < options.runs; ++i) {
    auto figures = own ? run_own(options) : run_target(options);
    if (!figures) return figures.error();
    if (own && options.baselines) {
      const auto baselines = measure_baselines(options, figures->batch_mean.value_or(1));
      if (!baselines) return baselines.error();
      figures->baselines = *baselines;
    }
    runs.push_back(std::move(*figures));
  }
  std::vector<double> cpu;
  std::vector<double> order;
  for (const BenchFigures& run : runs) {
    order.push_back(order_of(run));
    if (run.cpu_us_per_request) cpu.push_back(*run.cpu_us_per_request);
  }
  const double middle = median(order);
  BenchFigures median_run = *std::find_if(
      runs.begin(), runs.end(), [&](const BenchFigures& run) { return order_of(run) == middle; });
  median_run.cpu_us_of_runs = std::move(cpu);
  return median_run;
}

}  // namespace node::bench
