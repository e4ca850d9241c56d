// Acknowledgement: time to answer Slack's commands while Slack's Web API hangs
//
// Three peer processes with the generated configuration call a Web API on loopback that accepts
// connections and never answers. Commands for 200 declared incidents arrive at a fixed rate, a
// third at each peer. Latency counts from the time at which a command was due.
#include <array>
#include <atomic>
#include <future>

#include "node/cli/bench/load/load.h"
#include "node/cli/bench/load/system.h"
#include "tests/bench/arguments.h"
#include "tests/bench/stopwatch.h"
#include "tests/cluster/persona/driver.h"

namespace {

using node::cli::LoadGenerator;
using node::cli::LoadResult;
using node::cli::SignedRequests;
using tests::Deployment;

constexpr double kAcknowledgementTargetMs = 50;
constexpr std::size_t kPeerCount = Deployment::kPeers.size();
constexpr std::size_t kIncidents = 200;  // Coprime with kPeerCount: every peer sees every incident.
constexpr std::size_t kInitialTasks = 12;
constexpr std::size_t kResponders = 7;
constexpr std::size_t kConnectionsPerPeer =
    64;  // Enough for a stall of 380 ms at the default rate.

// '#' stands for a task's number, '%' for a user and '$' for a number that differs every time.
// The first seven commands cause a channel message or a DM, and the last five only read.
constexpr std::array<std::string_view, 20> kCommandMix = {
    "done #",
    "reopen #",
    "assign # %",
    "add page the owner of service $ %",
    "update: the error rate is down to $ per minute",
    "role comms %",
    "lead %",
    "add check replica lag on <https://grafana.example.com/d/db-$|the dashboard>",
    "# !red",
    "# !yellow",
    "# !green",
    "take #",
    "#: restart the workers in pool $",
    "note the load balancer dropped $ connections",
    "note # tried again, attempt $",
    "list",
    "mine",
    "status",
    "show #",
    "timeline"};

std::string responder_id(std::size_t number) { return "U" + std::to_string(number % kResponders); }
std::string incident_channel(std::size_t number) {
  return "C" + std::to_string(number % kIncidents);
}

// Incidents take turns. Each works through the mix from its own offset, one task per pass.
node::cli::SlashCommand mixed_command(std::size_t index) {
  const std::size_t step = index / kIncidents + index % kIncidents;
  std::string text;
  for (const char c : kCommandMix[step % kCommandMix.size()]) {
    text += c == '#'   ? std::to_string(1 + step / kCommandMix.size() % kInitialTasks)
            : c == '%' ? "<@" + responder_id(step + 1) + ">"
            : c == '$' ? std::to_string(index)
                       : std::string(1, c);
  }
  return {.team_id = "T1",
          .channel_id = incident_channel(index),
          .user_id = responder_id(step),
          .text = text,
          .trigger_id = node::cli::fresh_trigger_id()};
}

// A refusal also has status 200, but costs less than a change.
void require_accepted(const std::string& reply) {
  if (reply.find("Nothing was changed") != std::string::npos) throw std::runtime_error(reply);
}

// Also runs each command of the mix once.
void declare_incidents(const Deployment& cluster) {
  std::string tasks;
  for (std::size_t i = 0; i < kInitialTasks; ++i) {
    tasks.append("add look at the slow queries on db-").append(std::to_string(i)).append("\n");
  }
  for (std::size_t i = 0; i < kIncidents; ++i) {
    for (const std::string& text : {std::string("declare Checkout is slow sev 2"), tasks}) {
      require_accepted(cluster.reply(i % kPeerCount, incident_channel(i), text));
    }
  }
  tests::await_convergence(cluster);
  for (std::size_t i = 0; i < kCommandMix.size(); ++i) {
    require_accepted(
        cluster.deliver(0, node::cli::signed_call(mixed_command(i), Deployment::kSigningSecret)));
  }
}

LoadResult load_peer(std::uint16_t port, std::size_t peer, std::size_t seconds, double rate) {
  const auto requests = SignedRequests::sign_each(
      {"127.0.0.1", "/slack/commands", Deployment::kSigningSecret},
      [&](std::uint64_t index) { return mixed_command(index * kPeerCount + peer); },
      {.count = static_cast<std::uint64_t>(rate * static_cast<double>(seconds)),
       .per_second = rate});
  const auto generator = LoadGenerator::connect("127.0.0.1", port, kConnectionsPerPeer).value();
  return generator->run(requests, {std::chrono::seconds(seconds), rate});
}

void measure_acknowledgement(const bench::Sizes& sizes) {
  std::atomic<std::size_t> hanging_calls = 0;
  const auto slack = node::cli::DemoSlack::open().value();
  slack->filter_requests([&](const node::HttpRequest&) {
    ++hanging_calls;
    return false;
  });
  const Deployment cluster({.api_url = slack->url(), .bot_token = node::cli::kDemoToken});
  tests::await_convergence(cluster);
  declare_incidents(cluster);

  const std::vector<pid_t> pids = {cluster.pid(0), cluster.pid(1), cluster.pid(2)};
  const auto cpu_before = node::cli::cpu_time_of(pids).value();
  std::vector<std::future<LoadResult>> loads;
  for (const std::size_t peer : Deployment::kPeers) {
    loads.push_back(std::async(std::launch::async, load_peer, cluster.public_port(peer), peer,
                               sizes[0], static_cast<double>(sizes[1]) / kPeerCount));
  }
  node::cli::Latencies latencies;
  for (auto& load : loads) {
    const LoadResult result = load.get();
    if (result.errors > 0) throw std::runtime_error(result.first_error + "\n" + cluster.logs());
    latencies.add(result.latencies);
  }
  const std::chrono::duration<double, std::micro> cpu =
      node::cli::cpu_time_of(pids).value() - cpu_before;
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
