// The API's incident list and search, over many incidents
//
// The command handler writes the incidents into one peer's store. Once the peer has indexed them,
// each query is timed over HTTP, with a change before each request.
#include "node/bench/load/latency.h"
#include "node/bench/load/system.h"
#include "node/demo/prompt/slack.h"
#include "node/os/clock.h"
#include "tests/bench/arguments.h"
#include "tests/bench/stopwatch.h"
#include "tests/bench/store_writer.h"
#include "tests/cluster/persona/driver.h"
#include "tests/support/deployment.h"

namespace {

constexpr double kListTargetMs = 200;
constexpr std::chrono::days kListHistory{300};
constexpr std::size_t kOpenIncidents = 50;

void write_incidents(const std::string& config, std::size_t count) {
  constexpr const char* kServices[] = {"Checkout", "Search", "Billing", "Login", "The mobile API"};
  constexpr const char* kFaults[] = {"is slow", "returns errors", "is down", "loses events"};
  bench::StoreWriter store(config);
  const crdt::WallTime begin = node::read_clock().wall - kListHistory - std::chrono::days(2);
  for (std::size_t i = 0; i < count; ++i) {
    const std::string person = "UH" + std::to_string(i % 200);
    std::vector<std::string> script{
        std::string("declare ") + kServices[i % 5] + ' ' + kFaults[i % 4] + " in zone-" +
            std::to_string(i) + "x sev " + std::to_string(1 + i % 3) + " me",
        "add look at the slow queries on the replicas <@" + person + '>',
        "add roll back the last deployment", "add tell support", "done 1 2"};
    if (i + kOpenIncidents < count) {
      script.emplace_back(
          "resolve: we rolled back the deployment, and the error rate has been normal for an hour");
    }
    for (const std::string& text : script) {
      store.run({.team_id = "T1",
                 .channel_id = "CH" + std::to_string(i),
                 .user_id = person,
                 .command = "/ir",
                 .text = text,
                 .signed_at = begin + std::chrono::seconds(kListHistory) * i / count});
    }
  }
}

void measure_lists(const bench::Sizes& sizes) {
  const auto slack = node::cli::DemoSlack::open().value();
  tests::Deployment cluster(
      {.api_url = slack->url(), .bot_token = node::cli::kDemoToken, .drain_ms = 0});
  tests::await_convergence(cluster);
  if (!cluster.stop(0)) throw std::runtime_error(cluster.logs());
  write_incidents(cluster.config(0), sizes[0]);
  const crdt::Instant started = node::read_clock().steady;
  cluster.start(0);
  auto admin = cluster.admin_client(0);
  while (admin.ask("GET", "/api/v1/incidents").value()["partial"] == true) continue;
  const std::chrono::duration<double> indexing = node::read_clock().steady - started;
  while (!cluster.converged()) std::this_thread::sleep_for(std::chrono::seconds(1));

  std::printf("Incident list: %zu incidents, %zu requests per query\n", sizes[0], sizes[1]);
  bench::row("first index", indexing.count(), "s", 0, "while two peers copy the store");
  const std::pair<const char*, std::size_t> queries[] = {
      {"", 50},         {"state=open", 50}, {"q=checkout+down", 50},         {"q=zone-0x", 1},
      {"q=nowhere", 0}, {"severity=4", 0},  {"q=rolled&participant=U404", 0}};
  for (const auto& [query, expected] : queries) {
    node::bench::Latencies latencies;
    for (std::size_t i = 0; i < sizes[1]; ++i) {
      if (!cluster.command(1, "CLIVE", "add task " + std::to_string(i)))
        throw std::runtime_error(cluster.logs());
      const crdt::Instant asked = node::read_clock().steady;
      const nlohmann::json page =
          admin.ask("GET", std::string("/api/v1/incidents?") + query).value();
      latencies.add(
          std::chrono::duration_cast<std::chrono::microseconds>(node::read_clock().steady - asked));
      if (page["incidents"].size() != expected || page["partial"] == true) {
        throw std::runtime_error(std::string("wrong result for ") + query);
      }
    }
    const auto summary = latencies.summary();
    bench::row(std::string("p99 of ?") + query, summary.p99_ms, "ms", kListTargetMs,
               "median " + std::to_string(std::lround(summary.p50_ms)) + " ms");
  }
  bench::row("memory", node::bench::rss_anon_mib(cluster.pid(0)).value(), "MiB", 0, "anonymous");
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "incident_list [INCIDENTS [REQUESTS]]", {100'000, 100},
                               measure_lists);
}
