// A steady mix of commands for 200 declared incidents, a third at each of three peers.
#pragma once

#include <array>
#include <future>

#include "node/bench/load/load.h"
#include "tests/cluster/persona/driver.h"

namespace bench {

inline constexpr std::size_t kPeerCount = tests::kThreePeers.size();
inline constexpr std::size_t kIncidents =
    200;  // Coprime with kPeerCount: every peer sees every incident.
inline constexpr std::size_t kInitialTasks = 12;
inline constexpr std::size_t kResponders = 7;
inline constexpr std::size_t kConnectionsPerPeer =
    64;  // Enough for a stall of 380 ms at the default rate.

// '#' stands for a task's number, '%' for a user and '$' for a number that differs every time.
// The first seven commands cause a channel message or a DM, and the last five only read.
inline constexpr std::array<std::string_view, 20> kCommandMix = {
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

inline std::string responder_id(std::size_t number) {
  return "U" + std::to_string(number % kResponders);
}
inline std::string incident_channel(std::size_t number) {
  return "C" + std::to_string(number % kIncidents);
}

// Incidents take turns. Each works through the mix from its own offset, one task per pass.
inline node::cli::SlashCommand mixed_command(std::size_t index) {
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
inline void require_accepted(const std::string& reply) {
  if (reply.contains("Nothing was changed")) throw std::runtime_error(reply);
}

// Also runs each command of the mix once.
inline void declare_incidents(const tests::LocalCluster& cluster) {
  std::string tasks;
  for (std::size_t i = 0; i < kInitialTasks; ++i) {
    tasks.append("add look at the slow queries on db-").append(std::to_string(i)).append("\n");
  }
  for (std::size_t i = 0; i < kIncidents; ++i) {
    for (const std::string& text : {std::string("declare Checkout is slow sev 2"), tasks}) {
      require_accepted(
          tests::reply_on(cluster[tests::kThreePeers[i % kPeerCount]], incident_channel(i), text));
    }
  }
  tests::await_convergence(cluster);
  for (std::size_t i = 0; i < kCommandMix.size(); ++i) {
    require_accepted(tests::deliver_to(
        cluster[1], node::cli::signed_call(mixed_command(i), tests::kSigningSecret)));
  }
}

// Sends the mix from its command number `first` on. Latency counts from the time at which a command
// was due. Throws if a command fails.
inline node::bench::Latencies run_command_mix(const tests::LocalCluster& cluster, std::size_t first,
                                              std::size_t seconds, std::size_t per_second) {
  const double rate = static_cast<double>(per_second) / kPeerCount;
  const auto load_peer = [&](int peer) {
    const auto requests = node::bench::SignedRequests::sign_each(
        {"127.0.0.1", "/slack/commands", tests::kSigningSecret},
        [&](std::uint64_t index) { return mixed_command(first + index * kPeerCount + peer - 1); },
        {.count = static_cast<std::uint64_t>(rate * static_cast<double>(seconds)),
         .per_second = rate});
    const auto generator = node::bench::LoadGenerator::connect(
                               "127.0.0.1", cluster[peer].slack_port(), kConnectionsPerPeer)
                               .value();
    return generator->run(requests, {std::chrono::seconds(seconds), rate});
  };
  std::array<std::future<node::bench::LoadResult>, kPeerCount> loads;
  for (const int peer : tests::kThreePeers) {
    loads.at(peer - 1) = std::async(std::launch::async, load_peer, peer);
  }
  node::bench::Latencies latencies;
  for (auto& load : loads) {
    const node::bench::LoadResult result = load.get();
    if (result.errors > 0)
      throw std::runtime_error(result.first_error + "\n" + tests::logs_of(cluster));
    latencies.add(result.latencies);
  }
  return latencies;
}

}  // namespace bench
