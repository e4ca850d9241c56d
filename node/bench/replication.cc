#include "node/bench/replication.h"

#include <unistd.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <thread>

#include "gossip/peer/peer.h"
#include "node/bench/cluster.h"
#include "node/bench/load/disk.h"
#include "node/bench/load/latency.h"
#include "node/bench/load/progress.h"
#include "node/bench/load/scratch.h"
#include "node/bench/load/system.h"
#include "node/bench/private_network.h"
#include "node/bench/repair.h"
#include "node/bench/serf.h"
#include "node/os/clock.h"

namespace node::bench {
namespace {

using Seconds = std::chrono::duration<double>;
using Milliseconds = std::chrono::duration<double, std::milli>;

constexpr std::chrono::milliseconds kSyncBaselineDuration{1000};
constexpr std::chrono::seconds kLinkedWithin{60};
constexpr std::chrono::seconds kSeenWithin{30};
constexpr std::uint64_t kWarmUpWrites = 5;
constexpr std::size_t kWriteBytes = 200;   // The same size as the serf events.
constexpr std::uint64_t kSerfEvents = 20;  // Sent one second apart.
constexpr std::chrono::milliseconds kBetweenWrites{100};
constexpr std::uint64_t kCopiesWrites = 20;
constexpr std::size_t kCopiesBytes = 8'192;  // Large enough to dwarf a write's overhead.
constexpr std::chrono::milliseconds kQuietAfterWrites{1'000};  // Lets late offers finish.
constexpr std::chrono::milliseconds kLogPollEvery{20};  // Reading logs does not affect the peers.

class ReplicationBenchmark {
 public:
  explicit ReplicationBenchmark(const BenchReplicationOptions& options) : options_(options) {}

  crdt::Result<ReplicationFigures> measure() {
    figures_.peers = options_.peers;
    const auto folder = ScratchFolder::make(options_.dir, options_.keep);
    if (!folder) return folder.error();
    const auto synced = fdatasync_per_second((*folder)->path(), kSyncBaselineDuration);
    if (!synced) return synced.error();
    figures_.fdatasync_per_second = *synced;
    if (const auto own = enter_private_network(); !own)
      figures_.shared_network = own.error().message;
    folder_ = (*folder)->path();
    for (const auto part :
         {&ReplicationBenchmark::start, &ReplicationBenchmark::write, &ReplicationBenchmark::copy,
          &ReplicationBenchmark::idle, &ReplicationBenchmark::crash, &ReplicationBenchmark::revoke,
          &ReplicationBenchmark::compare_with_serf, &ReplicationBenchmark::repair}) {
      if (const auto done = (this->*part)(); !done) return done.error();
    }
    return figures_;
  }

 private:
  crdt::Result<void> start();
  crdt::Result<void> write();
  crdt::Result<void> copy();
  crdt::Result<void> idle();
  crdt::Result<void> crash();
  crdt::Result<void> revoke();
  crdt::Result<void> compare_with_serf();
  crdt::Result<void> repair();

  crdt::Result<double> write_everywhere(std::size_t bytes);
  crdt::Result<std::uint64_t> encrypted_bytes();
  void watch(const PeerLogs::OnLine& on_line);
  std::map<int, crdt::WallTime> await_line(std::set<int> from, const std::string& text);

  const BenchReplicationOptions& options_;
  std::filesystem::path folder_;
  std::optional<cli::LocalCluster> cluster_;
  std::map<int, crdt::Record> removals_;
  PeerLogs logs_;
  crdt::Instant linked_at_;
  std::uint64_t written_ = 0;
  int crashed_ = 0;
  ReplicationFigures figures_;
  BenchProgress progress_{"replication"};
};

crdt::Result<void> ReplicationBenchmark::start() {
  progress_.part("starting peers");
  auto cluster =
      create_with_roster(folder_, options_.binary, static_cast<int>(options_.peers), &removals_);
  if (!cluster) return cluster.error();
  cluster_.emplace(std::move(*cluster));
  const crdt::Instant began = read_clock().steady;
  for (int peer = 1; peer <= cluster_->size(); ++peer) {
    if (const auto started = (*cluster_)[peer].start(); !started) return started;
    progress_.show(static_cast<std::uint64_t>(peer), options_.peers);
  }
  if (const auto linked = await_links(*cluster_, kLinkedWithin); !linked) return linked;
  linked_at_ = read_clock().steady;
  // Discards the logs so far, which can report a peer that started late as dead.
  logs_.read(*cluster_, [](int, crdt::WallTime, std::string_view) {});
  figures_.start_s = Seconds(linked_at_ - began).count();
  return {};
}

// All log reads go through this function, so that it counts every false death.
void ReplicationBenchmark::watch(const PeerLogs::OnLine& on_line) {
  const std::string crashed =
      crashed_ > 0 ? " " + (*cluster_)[crashed_].name() + " is dead:" : std::string("\n");
  logs_.read(*cluster_, [&](int peer, crdt::WallTime logged_at, std::string_view text) {
    const bool death = text.contains(" is dead:");
    if (death && !text.contains(crashed)) ++figures_.false_deaths;
    on_line(peer, logged_at, text);
  });
}

// Returns the time at which each peer in `from` logged a line containing `text`. Omits the peers
// that did not do so within kSeenWithin.
std::map<int, crdt::WallTime> ReplicationBenchmark::await_line(std::set<int> from,
                                                               const std::string& text) {
  std::map<int, crdt::WallTime> seen;
  const auto deadline = read_clock().steady + kSeenWithin;
  while (!from.empty() && read_clock().steady < deadline) {
    std::this_thread::sleep_for(kLogPollEvery);
    watch([&](int peer, crdt::WallTime logged_at, std::string_view line) {
      if (!line.contains(text) || from.erase(peer) == 0) return;
      seen[peer] = logged_at;
    });
  }
  return seen;
}

// Writes a value and returns the milliseconds until all peers had it, or -1 if some did not.
crdt::Result<double> ReplicationBenchmark::write_everywhere(std::size_t bytes) {
  std::string value = std::to_string(++written_) + " ";
  value.resize(bytes, 'x');
  const crdt::Instant began = read_clock().steady;
  const auto answer =
      (*cluster_)[1].admin().ask("PUT", "/config/bench?wait=all&timeout=10s", {{"value", value}});
  const Milliseconds took = read_clock().steady - began;
  if (!answer) return answer.error();
  return answer->at("wait").value("satisfied", false) ? took.count() : -1;
}

crdt::Result<void> ReplicationBenchmark::write() {
  progress_.part("writes");
  for (std::uint64_t i = 0; i < kWarmUpWrites; ++i) {
    if (const auto done = write_everywhere(kWriteBytes); !done) return done.error();
  }
  PropagationFigures& propagation = figures_.propagation;
  propagation.writes = options_.writes;
  Latencies latencies;
  latencies.reserve(options_.writes);
  auto disk = SyncLatencyMonitor::start(folder_);
  if (!disk) return disk.error();
  const auto busy = busy_time();
  const auto own = cpu_time_of(cluster_->processes());
  const crdt::Instant began = read_clock().steady;
  for (std::uint64_t i = 0; i < options_.writes; ++i) {
    std::this_thread::sleep_for(kBetweenWrites);
    progress_.show(i, options_.writes);
    const auto took = write_everywhere(kWriteBytes);
    if (!took) return took.error();
    if (*took < 0)
      ++propagation.missed;
    else
      latencies.add(std::chrono::duration_cast<std::chrono::microseconds>(Milliseconds(*took)));
  }
  const Seconds seconds = read_clock().steady - began;
  const auto slowest = (*disk)->end();
  if (!slowest) return slowest.error();
  figures_.slowest_sync_ms = Milliseconds(*slowest).count();
  propagation.p50_ms = latencies.summary().p50_ms;
  propagation.p90_ms = Milliseconds(latencies.percentile(0.9)).count();
  propagation.max_ms = latencies.summary().max_ms;
  const auto busy_after = busy_time();
  const auto own_after = cpu_time_of(cluster_->processes());
  if (!own || !own_after) return crdt::Error("a peer exited during the writes");
  if (busy && busy_after) {
    const Seconds others = Seconds(*busy_after - *busy) - Seconds(*own_after - *own);
    figures_.other_cpu_percent = std::max(0.0, 100 * others.count() / seconds.count());
  }
  double rss = 0;
  for (const pid_t process : cluster_->processes()) rss += rss_anon_mib(process).value_or(0);
  figures_.rss_anon_mib = rss / static_cast<double>(options_.peers);
  return {};
}

// Returns the total bytes that all peers have sent on their links.
crdt::Result<std::uint64_t> ReplicationBenchmark::encrypted_bytes() {
  std::uint64_t sum = 0;
  for (int peer = 1; peer <= cluster_->size(); ++peer) {
    const auto status = (*cluster_)[peer].admin().ask("GET", "/status");
    if (!status) return status.error();
    sum += status->at("system").at("link_bytes_sent").get<std::uint64_t>();
  }
  return sum;
}

crdt::Result<void> ReplicationBenchmark::copy() {
  progress_.part("copies");
  std::this_thread::sleep_for(kQuietAfterWrites);
  const auto before = encrypted_bytes();
  if (!before) return before.error();
  for (std::uint64_t i = 0; i < kCopiesWrites; ++i) {
    if (const auto done = write_everywhere(kCopiesBytes); !done) return done.error();
  }
  std::this_thread::sleep_for(kQuietAfterWrites);
  const auto after = encrypted_bytes();
  if (!after) return after.error();
  const double once = static_cast<double>(kCopiesWrites * kCopiesBytes * (options_.peers - 1));
  figures_.copies = {kCopiesWrites, kCopiesBytes, static_cast<double>(*after - *before) / once};
  return {};
}

crdt::Result<void> ReplicationBenchmark::idle() {
  if (options_.idle_seconds <= 0) return {};
  progress_.part("idle peers, for half a minute and the time that is measured");
  // Lets membership updates and the closing of spare links finish first.
  const auto ready_at = linked_at_ + std::chrono::seconds(35);
  std::this_thread::sleep_for(ready_at - read_clock().steady);
  const auto encrypted = encrypted_bytes();
  if (!encrypted) return encrypted.error();
  std::this_thread::sleep_for(kQuietAfterWrites);
  const auto cpu = cpu_time_of(cluster_->processes());
  const auto wire = loopback_count();
  const crdt::Instant began = read_clock().steady;
  std::this_thread::sleep_for(Seconds(options_.idle_seconds));
  const Seconds seconds = read_clock().steady - began;
  const auto wire_after = loopback_count();
  const auto cpu_after = cpu_time_of(cluster_->processes());
  const auto encrypted_after = encrypted_bytes();
  if (!cpu || !cpu_after) return crdt::Error("a peer exited while idle");
  if (!encrypted_after) return encrypted_after.error();
  const double nodes = static_cast<double>(options_.peers);
  const auto per_node_rate = [&](std::uint64_t before, std::uint64_t after) {
    return static_cast<double>(after - before) / seconds.count() / nodes;
  };
  IdleFigures& idle = figures_.idle.emplace();
  idle.seconds = seconds.count();
  idle.encrypted_bytes_per_second = static_cast<double>(*encrypted_after - *encrypted) / nodes /
                                    (seconds + Seconds(kQuietAfterWrites)).count();
  if (wire && wire_after && figures_.shared_network.empty()) {
    idle.wire_bytes_per_second = per_node_rate(wire->bytes, wire_after->bytes);
    idle.packets_per_second = per_node_rate(wire->packets, wire_after->packets);
  }
  idle.cpu_percent = 100 * Seconds(*cpu_after - *cpu).count() / seconds.count() / nodes;
  return {};
}

crdt::Result<void> ReplicationBenchmark::crash() {
  progress_.part("kill -9");
  watch([](int, crdt::WallTime, std::string_view) {});
  crashed_ = cluster_->size();
  std::set<int> others;
  for (int peer = 1; peer < crashed_; ++peer) others.insert(peer);
  const crdt::WallTime began = read_clock().wall;
  (*cluster_)[crashed_].kill();
  const auto seen = await_line(others, (*cluster_)[crashed_].name() + " is dead:");
  CrashFigures& crash = figures_.crash;
  crash.unseen = others.size() - seen.size();
  for (const auto& [peer, logged_at] : seen) {
    const double took = std::max(0.0, Seconds(logged_at - began).count());
    crash.first_s = peer == seen.begin()->first ? took : std::min(crash.first_s, took);
    crash.all_s = std::max(crash.all_s, took);
  }
  return {};
}

// Restarts the crashed peer first, because the removal must reach all peers.
crdt::Result<void> ReplicationBenchmark::revoke() {
  progress_.part("removal");
  if (const auto back = (*cluster_)[crashed_].start(); !back) return back;
  if (const auto settled = await_links(*cluster_, kLinkedWithin); !settled) return settled;
  watch([](int, crdt::WallTime, std::string_view) {});
  const int removed = std::max(2, cluster_->size() - 1);
  const auto status = (*cluster_)[removed].admin().ask("GET", "/status");
  if (!status) return status.error();
  std::set<std::string> linked;  // In a large cluster, only the peer's neighbours.
  for (const auto& peer : status->at("peers")) {
    if (peer.at("state") == "linked") linked.insert(peer.at("name").get<std::string>());
  }
  std::set<int> others;
  for (int peer = 1; peer <= cluster_->size(); ++peer) {
    if (linked.contains((*cluster_)[peer].name())) others.insert(peer);
  }
  const crdt::Record& entry = removals_.at(removed);
  const crdt::WallTime began = read_clock().wall;
  const auto taken =
      (*cluster_)[1].admin().ask("POST", "/peers/entries", {{"entry", crdt::to_hex(entry.value)}});
  if (!taken) return taken.error();
  // Either end may be the first to close it.
  const auto closed = await_line(others, "link with " + (*cluster_)[removed].name());
  figures_.revoke.open = others.size() - closed.size();
  for (const auto& [peer, logged_at] : closed) {
    figures_.revoke.all_s = std::max(figures_.revoke.all_s, Seconds(logged_at - began).count());
  }
  watch([](int, crdt::WallTime, std::string_view) {});
  cluster_.reset();  // Frees the machine for the remaining parts.
  return {};
}

crdt::Result<void> ReplicationBenchmark::compare_with_serf() {
  if (!options_.compare_with_serf) return {};
  progress_.part("serf");
  BenchSerfOptions serf;
  serf.program = options_.serf;
  serf.folder = folder_;
  serf.nodes = options_.peers;
  serf.events = std::min(options_.writes, kSerfEvents);
  serf.idle_seconds = options_.idle_seconds;
  serf.private_network = figures_.shared_network.empty();
  figures_.serf = bench_serf(serf);
  return {};
}

crdt::Result<void> ReplicationBenchmark::repair() {
  if (options_.channels == 0) return {};
  const auto repaired =
      bench_repair({folder_, options_.binary, options_.channels, options_.other_disk}, progress_);
  if (!repaired) return repaired.error();
  figures_.repair = *repaired;
  return {};
}

}  // namespace

crdt::Result<ReplicationFigures> bench_replication(const BenchReplicationOptions& options) {
  return ReplicationBenchmark(options).measure();
}

}  // namespace node::bench
