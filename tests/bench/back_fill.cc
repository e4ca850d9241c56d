// Read models: back-fill of a model over a long history, while commands arrive
//
// The command handler writes 300 days of incidents into one peer's store, and the other two peers
// copy them. A model is then applied, so all three peers back-fill it at once, while they serve the
// commands of the acknowledgement benchmark.
#include "node/bench/load/system.h"
#include "node/os/clock.h"
#include "tests/bench/arguments.h"
#include "tests/bench/command_mix.h"
#include "tests/bench/stopwatch.h"
#include "tests/bench/store_writer.h"

namespace {

constexpr double kBackFillTargetSeconds = 20;
constexpr double kBackFillTargetMib = 100;
constexpr double kBackFillCommandTargetMs = 50;
constexpr std::size_t kBackFillCommandsPerSecond = 500;
constexpr std::chrono::days kHistoryLength{300};
constexpr std::size_t kHistoryPeople = 200;

constexpr const char* kBackFillFile = R"json({"models": {"work": {
    "events": "*", "group_by": ["week", "severity", "type"],
    "aggregate": ["count", "distinct(person)", "p90(since_declared)"]}}})json";

// An incident with twelve tasks has 45 events. Notes make up the rest.
std::vector<std::string> history_script(std::size_t incident, std::size_t events) {
  const auto person = [&](std::size_t n) {
    return "<@UH" + std::to_string((incident + n) % kHistoryPeople) + '>';
  };
  std::vector<std::string> script{
      "declare Checkout is slow sev " + std::to_string(1 + incident % 4), "lead " + person(0)};
  for (std::size_t task = 1; task <= 12; ++task) {
    script.push_back("add look at the slow queries on the replicas of shard " +
                     std::to_string(task) + ' ' + person(task % 5));
  }
  script.emplace_back("status identified the connection pool is exhausted");
  for (std::size_t i = 45; i < events; ++i) script.emplace_back("note the error rate is falling");
  for (std::size_t task = 1; task <= 12; ++task) script.push_back("done " + std::to_string(task));
  script.insert(script.end(), {"status monitoring", "resolve: rolled back"});
  return script;
}

// REQUIRES that the peer is stopped. Returns the number of events.
std::size_t write_history(const std::string& config, std::size_t events, std::size_t per_incident) {
  bench::StoreWriter store(config);
  const crdt::WallTime begin = node::read_clock().wall - kHistoryLength - std::chrono::days(30);
  std::size_t written = 0;
  for (std::size_t incident = 0; written < events; ++incident) {
    crdt::WallTime time = begin + std::chrono::seconds(kHistoryLength) * written / events;
    for (const std::string& text : history_script(incident, per_incident)) {
      time += std::chrono::seconds(1 + (incident + written) % (1 + 6'000 / per_incident));
      written += store.run({.team_id = "T1",
                            .channel_id = "CH" + std::to_string(incident),
                            .user_id = "UH" + std::to_string(written % kHistoryPeople),
                            .command = "/ir",
                            .text = text,
                            .signed_at = time});
    }
  }
  return written;
}

bool is_built_everywhere(const tests::LocalCluster& cluster, const std::string& name) {
  return std::ranges::all_of(tests::kThreePeers, [&](int peer) {
    const nlohmann::json list = cluster[peer].admin().ask("GET", "/models").value();
    return std::ranges::any_of(list["models"], [&](const nlohmann::json& model) {
      return model["name"] == name && model["state"] == "live";
    });
  });
}

// Returns the count of all events, which must be the same on every peer.
std::uint64_t count_events(const tests::LocalCluster& cluster) {
  std::set<nlohmann::json> answers;
  for (const int peer : tests::kThreePeers) {
    tests::await(cluster, "a complete result", [&] {
      const nlohmann::json result = cluster[peer].admin().ask("GET", "/models/work").value();
      if (result["partial"] == false) answers.insert(result["rows"]);
      return result["partial"] == false;
    });
  }
  if (answers.size() != 1) throw std::runtime_error("the peers give different results");
  std::uint64_t count = 0;
  for (const nlohmann::json& row : *answers.begin()) count += row["count"].get<std::uint64_t>();
  return count;
}

double seconds_since(crdt::Instant start) {
  return std::chrono::duration<double>(node::read_clock().steady - start).count();
}

void measure_back_fill(const bench::Sizes& sizes) {
  const auto slack = node::cli::DemoSlack::open().value();
  tests::LocalCluster cluster =
      tests::start_invited({.slack_api_url = slack->url(), .settings = {{"drain_ms", 0}}});
  tests::await_convergence(cluster);
  if (!cluster[1].stop()) throw std::runtime_error(tests::logs_of(cluster));
  const std::size_t written = write_history(cluster[1].config(), sizes[0], sizes[1]);
  cluster[1].start().value();
  // Copying the history can take longer than await_convergence() allows.
  if (!tests::poll_until([&] { return tests::converged(cluster); }, std::chrono::seconds(1),
                         std::chrono::hours(2)))
    throw std::runtime_error("the peers did not converge" + tests::logs_of(cluster));
  bench::declare_incidents(cluster);
  for (const int peer : tests::kThreePeers) {
    tests::await(cluster, "the built-in model", [&] {
      return cluster[peer].admin().ask("GET", "/models/stats").value()["partial"] == false;
    });
  }

  double before_mib = 0;
  for (const int peer : tests::kThreePeers) {
    before_mib = std::max(before_mib, node::bench::rss_anon_mib(cluster[peer].pid()).value());
  }
  const crdt::Instant start = node::read_clock().steady;
  cluster[1].admin().ask("POST", "/apply", nlohmann::json::parse(kBackFillFile)).value();
  double peak_mib = 0;
  auto built = std::async(std::launch::async, [&] {
    tests::await(cluster, "the back-fill", [&] {
      for (const int peer : tests::kThreePeers) {
        peak_mib = std::max(peak_mib, node::bench::rss_anon_mib(cluster[peer].pid()).value());
      }
      return is_built_everywhere(cluster, "work");
    });
    return seconds_since(start);
  });
  node::bench::Latencies latencies;
  do {
    latencies.add(
        bench::run_command_mix(cluster, latencies.count(), 1, kBackFillCommandsPerSecond));
  } while (built.wait_for(std::chrono::seconds(0)) != std::future_status::ready);
  const double back_fill_seconds = built.get();
  tests::await_convergence(cluster);
  const std::uint64_t counted = count_events(cluster);
  if (counted < written) throw std::runtime_error("the model lacks events");

  std::printf("Back-fill: %zu events of history, %zu per incident; %zu commands meanwhile\n",
              written, sizes[1], latencies.count());
  bench::row("until live on all peers", back_fill_seconds, "s", kBackFillTargetSeconds, "");
  bench::row("memory before", before_mib, "MiB", 0, "anonymous, largest peer");
  bench::row("peak memory", peak_mib, "MiB", kBackFillTargetMib, "");
  bench::row("command p50", latencies.summary().p50_ms, "ms", 0, "");
  bench::row("command p99", latencies.summary().p99_ms, "ms", kBackFillCommandTargetMs, "");
  for (const std::string name : {"work", "stats"}) {
    const crdt::Instant asked = node::read_clock().steady;
    cluster[1].admin().ask("GET", "/models/" + name).value();
    bench::row("query of " + name, 1000 * seconds_since(asked), "ms", 0, "");
  }
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "back_fill [EVENTS [EVENTS_PER_INCIDENT]]",
                               {1'000'000, 50}, measure_back_fill);
}
