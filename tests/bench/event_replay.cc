// Event streams: replaying 1,000,000 events while Slack commands arrive
//
// One peer's store is filled with one request per event, each with its activity and its entry. The
// other peers stay down, so that the replay does not compete with replication. One client reads
// GET /events as fast as it can while another sends commands, one at a time.
#include <future>

#include "node/bench/load/latency.h"
#include "node/bench/load/system.h"
#include "node/cli/common/sse_parser.h"
#include "node/os/clock.h"
#include "node/state/records.h"
#include "slack/domain/incident/model/events.h"
#include "slack/domain/incident/model/timeline.h"
#include "tests/bench/arguments.h"
#include "tests/bench/stopwatch.h"
#include "tests/bench/store_writer.h"
#include "tests/support/deployment.h"

namespace {

using ReplayClock = std::chrono::steady_clock;

constexpr std::size_t kReplayEventsPerIncident = 100;
constexpr double kReplayCommandTargetMs = 50;
constexpr double kReplayMemoryTargetMib = 100;

crdt::Change replayed_request(std::size_t index, crdt::WallTime time) {
  const std::string key = "channel/T1/C" + std::to_string(index / kReplayEventsPerIncident);
  const crdt::RequestId id = crdt::request_id_of({std::to_string(index)});
  const slack::incident::Event added{
      .task = to_string(id), .label = "1", .after = "Roll back the last deployment"};
  const slack::incident::Entry entry{id, time, "add", added.after, "U1", "T1", key};
  return {{},
          {slack::incident::activity_record(key, {id, time, "U1", {1, index}, {}, {added}}),
           node::timeline_record(key, time, id, encode(entry))}};
}

void store_events(const tests::Deployment& cluster, std::size_t events) {
  bench::StoreWriter store(cluster.config(0));
  const crdt::WallTime now = node::read_clock().wall;
  for (std::size_t i = 1; i <= events; ++i) store.apply(replayed_request(i, now));
}

std::size_t count_replayed(node::cli::AdminClient client) {
  node::cli::SseParser parser;
  std::size_t count = 0;
  const auto take = [&](std::string_view piece) {
    const auto events = parser.parse(piece).value();
    count += std::ranges::count(events, "incident", &node::cli::SseEvent::name);
    return true;
  };
  client.stream("/events?follow=false", {}, take).value();
  return count;
}

void measure_event_replay(const bench::Sizes& sizes) {
  const auto slack = node::cli::DemoSlack::open().value();
  tests::Deployment cluster(
      {.api_url = slack->url(), .bot_token = node::cli::kDemoToken, .drain_ms = 0});
  CHECK(tests::poll_until([&] { return cluster.converged(); }));
  for (const std::size_t peer : tests::Deployment::kPeers) CHECK(cluster.stop(peer));
  store_events(cluster, sizes[0]);
  cluster.start(0);
  CHECK(cluster.command(0, "CLIVE", "add first"));

  const auto began = ReplayClock::now();
  auto replay = std::async(std::launch::async, count_replayed, cluster.admin_client(0));
  node::bench::Latencies latencies;
  double memory_mib = 0;
  do {
    const auto sent = ReplayClock::now();
    CHECK(cluster.command(0, "CLIVE" + std::to_string(latencies.count() / 16), "add a task"));
    latencies.add(std::chrono::ceil<std::chrono::microseconds>(ReplayClock::now() - sent));
    memory_mib = std::max(memory_mib, node::bench::rss_anon_mib(cluster.pid(0)).value());
  } while (replay.wait_for(std::chrono::milliseconds(10)) != std::future_status::ready);
  const std::chrono::duration<double> took = ReplayClock::now() - began;
  const std::size_t replayed = replay.get();
  CHECK(replayed > sizes[0]);

  std::printf("replay of %zu events beside %zu commands\n", replayed, latencies.count());
  bench::row("replay", took.count(), "s", 0, "");
  bench::row("command p99", latencies.summary().p99_ms, "ms", kReplayCommandTargetMs, "");
  bench::row("peak anonymous memory", memory_mib, "MiB", kReplayMemoryTargetMib, "");
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "event_replay [EVENTS]", {1'000'000},
                               measure_event_replay);
}
