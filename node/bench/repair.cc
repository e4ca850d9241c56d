#include "node/bench/repair.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <thread>

#include "gossip/peer/peer.h"
#include "node/bench/cluster.h"
#include "node/bench/live.h"
#include "node/bench/load/disk.h"
#include "node/bench/load/latency.h"
#include "node/bench/load/scratch.h"
#include "node/bench/load/store.h"
#include "node/bench/load/system.h"
#include "node/cli/common/slack_request.h"
#include "node/os/clock.h"
#include "node/os/privileges.h"

namespace node::bench {
namespace {

using Seconds = std::chrono::duration<double>;

constexpr std::uint64_t kRestarts = 3;
constexpr std::uint64_t kFills = 3;
constexpr std::uint64_t kDiffering = 100;
constexpr std::uint64_t kComparisons = 4;
constexpr std::uint64_t kTries = 3;  // Per measurement, because the number of probes varies.
constexpr std::chrono::seconds kLiveBaselineDuration{5};
constexpr std::chrono::minutes kEqualWithin{3};
constexpr std::chrono::milliseconds kEqualPollEvery{10};
constexpr std::chrono::milliseconds kFillPollEvery{50};
constexpr std::chrono::milliseconds kCursorStoreWait =
    gossip::Peer::kStoreCursorsAfter + kFillPollEvery * 10;
constexpr std::chrono::milliseconds kQuiet{20};  // Far above a round trip on loopback.

class RepairBenchmark {
 public:
  RepairBenchmark(const BenchRepairOptions& options, BenchProgress& progress)
      : options_(options), progress_(progress) {}

  crdt::Result<RepairFigures> measure() {
    figures_.channels = options_.channels;
    for (const auto part :
         {&RepairBenchmark::compare_empty, &RepairBenchmark::fill, &RepairBenchmark::restart,
          &RepairBenchmark::fill_peers, &RepairBenchmark::compare,
          &RepairBenchmark::fill_peers_on_other_disk}) {
      if (const auto done = (this->*part)(); !done) return done.error();
    }
    return figures_;
  }

 private:
  crdt::Result<void> compare_empty();
  crdt::Result<void> fill();
  crdt::Result<void> restart();
  crdt::Result<void> fill_peers_on_other_disk();
  crdt::Result<void> fill_peers();
  crdt::Result<void> compare();

  crdt::Result<void> begin(const char* folder);
  crdt::Result<FillFigures> fill_peer(const std::filesystem::path& store);
  crdt::Result<FillFigures> fill_peers_in(const std::filesystem::path& folder);
  crdt::Result<double> first_answer();
  crdt::Result<double> bytes_sent();
  crdt::Result<double> bytes_until_equal();
  void kill_both();
  BenchStore store_of(int peer) const {
    return {(*cluster_)[peer].store(), kBenchClusterName, (*cluster_)[peer].name()};
  }

  const BenchRepairOptions& options_;
  BenchProgress& progress_;
  std::optional<cli::LocalCluster> cluster_;
  RepairFigures figures_;
  std::uint64_t live_sent_ = 0;  // The next unused command number for LiveTraffic.
};

crdt::Result<void> RepairBenchmark::begin(const char* folder) {
  auto cluster = create_with_roster(options_.folder / folder, options_.binary, 2);
  if (!cluster) return cluster.error();
  cluster_.emplace(std::move(*cluster));
  return {};
}

void RepairBenchmark::kill_both() {
  (*cluster_)[1].kill();
  (*cluster_)[2].kill();
}

crdt::Result<double> RepairBenchmark::bytes_sent() {
  double sum = 0;
  for (int peer = 1; peer <= 2; ++peer) {
    const auto status = (*cluster_)[peer].admin().ask("GET", "/status");
    if (!status) return status.error();
    sum += status->at("system").at("link_bytes_sent").get<double>();
  }
  return sum;
}

// Restarts both peers. Returns the bytes that they send until their states are equal and the link
// is quiet. Does not wait for acknowledgements, which follow two seconds later, because probes in
// that time would count as repair traffic.
crdt::Result<double> RepairBenchmark::bytes_until_equal() {
  kill_both();
  if (const auto started = cluster_->start_all(); !started) return started.error();
  crdt::Result<void> equal;
  const auto is_equal = [&] { return (equal = cluster_->settled()).has_value(); };
  if (!cli::poll_until(is_equal, kEqualPollEvery, kEqualWithin)) return equal.error();
  for (double before = -1;;) {
    const auto sent = bytes_sent();
    if (!sent || *sent == before) return sent;
    before = *sent;
    std::this_thread::sleep_for(kQuiet);
  }
}

crdt::Result<void> RepairBenchmark::compare_empty() {
  progress_.part("two empty peers");
  if (const auto begun = begin("empty"); !begun) return begun;
  // The first start also exchanges the peers' initial state. Later starts show the recurring cost.
  if (const auto first = bytes_until_equal(); !first) return first.error();
  for (std::uint64_t i = 0; i < kTries; ++i) {
    const auto bytes = bytes_until_equal();
    if (!bytes) return bytes.error();
    figures_.empty_bytes = i == 0 ? *bytes : std::min(figures_.empty_bytes, *bytes);
  }
  kill_both();
  return {};
}

crdt::Result<void> RepairBenchmark::fill() {
  progress_.part("making a store, channels");
  if (const auto begun = begin("full"); !begun) return begun;
  if (const auto made = make_dir((*cluster_)[1].store()); !made) return made;
  const auto show = [this](std::uint64_t done) { progress_.show(done, options_.channels); };
  if (const auto filled = fill_store(store_of(1), options_.channels, show); !filled) return filled;
  std::error_code unknown;
  const auto size = std::filesystem::file_size((*cluster_)[1].store() / "data.mdb", unknown);
  figures_.store_mib = unknown ? 0 : static_cast<double>(size) / (1 << 20);
  return (*cluster_)[1].start();
}

// Starts peer 1 and returns the seconds until it has answered a command.
crdt::Result<double> RepairBenchmark::first_answer() {
  const crdt::Instant began = read_clock().steady;
  if (const auto started = (*cluster_)[1].start(); !started) return started.error();
  cli::SlashCommand command;
  command.channel_id = "C000000001";
  command.trigger_id = cli::fresh_trigger_id();
  command.text = "add after the crash";
  const auto answer = (*cluster_)[1].send(cli::signed_call(command, cluster_->signing_secret()));
  const Seconds took = read_clock().steady - began;
  if (!answer) return answer.error();
  if (answer->status != 200) return crdt::Error("the restarted peer refuses: " + answer->body);
  return took.count();
}

crdt::Result<void> RepairBenchmark::restart() {
  progress_.part("kill -9 of a peer that holds it");
  std::vector<double> times;
  for (std::uint64_t i = 0; i < kRestarts; ++i) {
    (*cluster_)[1].kill();
    const auto took = first_answer();
    if (!took) return took.error();
    times.push_back(*took);
  }
  figures_.restart_s = median(times);
  return {};
}

// Pins each peer to its own core, as if on its own machine. Otherwise the kernel can make one wait
// for the other's core while another core is idle.
crdt::Result<FillFigures> RepairBenchmark::fill_peer(const std::filesystem::path& store) {
  (*cluster_)[2].kill();
  if (const auto made = make_dir(store); !made) return made.error();
  std::error_code error;
  // Removes only the symbolic link, because deleting the previous store would keep the disk busy.
  std::filesystem::remove((*cluster_)[2].store(), error);
  std::filesystem::create_directory_symlink(std::filesystem::absolute(store),
                                            (*cluster_)[2].store(), error);
  if (error) {
    return crdt::Error("cannot give the new peer " + store.string() + ": " + error.message());
  }
  figures_.own_cores = pin_to_core((*cluster_)[1].pid(), 0);
  auto alone = LiveTraffic::start(*cluster_, 1, live_sent_);
  if (!alone) return alone.error();
  std::this_thread::sleep_for(kLiveBaselineDuration);
  const auto before = (*alone)->end();
  if (!before) return before.error();
  live_sent_ = (*alone)->sent();
  auto live = LiveTraffic::start(*cluster_, 1, live_sent_);
  if (!live) return live.error();
  const crdt::Instant began = read_clock().steady;
  if (const auto started = (*cluster_)[2].start(); !started) return started.error();
  figures_.own_cores = pin_to_core((*cluster_)[2].pid(), 1) && figures_.own_cores;
  for (bool filled = false; !filled;) {
    std::this_thread::sleep_for(kFillPollEvery);
    const auto status = (*cluster_)[2].admin().ask("GET", "/status");
    if (!status) return status.error();
    const auto documents = status->at("documents").get<std::uint64_t>();
    progress_.show(documents, options_.channels);
    filled = documents >= options_.channels &&
             status->at("peers").at(0).at("our_cursor").get<std::uint64_t>() > 0;
    if (read_clock().steady - began > kEqualWithin) return crdt::Error("the new peer stays empty");
  }
  const Seconds took = read_clock().steady - began;
  const auto during = (*live)->end();
  if (!during) return during.error();
  live_sent_ = (*live)->sent();
  figures_.live_realtime_priority = (*live)->realtime_priority();
  return FillFigures{took.count(), before->p99_ms, during->p99_ms};
}

// Returns the medians of several fills. A fill takes a few seconds, so one stall of a shared disk
// can determine its p99.
crdt::Result<FillFigures> RepairBenchmark::fill_peers_in(const std::filesystem::path& folder) {
  std::vector<double> took, alone, during;
  for (std::uint64_t i = 1; i <= kFills; ++i) {
    const std::string number = std::to_string(i);
    progress_.part("filling empty peer " + number + " of " + std::to_string(kFills) +
                   ", documents");
    const auto filled = fill_peer(folder / ("filled-" + number));
    if (!filled) return filled.error();
    took.push_back(filled->took_s);
    alone.push_back(filled->live_p99_alone_ms);
    during.push_back(filled->live_p99_during_ms);
  }
  return FillFigures{median(took), median(alone), median(during), is_in_memory(folder)};
}

// On a shared disk, each sync of the first peer waits for the second peer's writes.
crdt::Result<void> RepairBenchmark::fill_peers_on_other_disk() {
  if (options_.other_disk.empty()) return {};
  const auto folder = ScratchFolder::make_anywhere(options_.other_disk, false);
  if (!folder) return folder.error();
  if (const auto started = (*cluster_)[1].start(); !started) return started;
  const auto filled = fill_peers_in((*folder)->path());
  kill_both();
  if (!filled) return filled.error();
  figures_.other_disk = *filled;
  return {};
}

crdt::Result<void> RepairBenchmark::fill_peers() {
  const auto filled = fill_peers_in(options_.folder);
  if (!filled) return filled.error();
  figures_.fill = *filled;
  figures_.rss_anon_mib = rss_anon_mib((*cluster_)[1].pid()).value_or(0);
  figures_.rss_anon_filled_mib = rss_anon_mib((*cluster_)[2].pid()).value_or(0);
  return {};
}

crdt::Result<void> RepairBenchmark::compare() {
  progress_.part("comparing");
  std::uint64_t comparisons = 0;
  std::uint64_t rounds = 0;  // Counts the calls of change_store().
  const auto compare_once = [&](bool cursors, bool differ, double& bytes,
                                double& payload) -> crdt::Result<void> {
    if (cursors) {
      if (const auto linked = await_links(*cluster_, kEqualWithin); !linked) return linked;
      std::this_thread::sleep_for(kCursorStoreWait);
    }
    progress_.show(++comparisons, kTries * kComparisons);
    kill_both();
    for (int peer = 1; peer <= 2 && !cursors; ++peer) {
      if (const auto erased = erase_cursors(store_of(peer)); !erased) return erased;
    }
    if (differ) {
      const auto changed = change_store(store_of(1), options_.channels,
                                        std::min(kDiffering, options_.channels), rounds++);
      if (!changed) return changed.error();
      payload = static_cast<double>(*changed);
    }
    const auto sent = bytes_until_equal();
    if (!sent) return sent.error();
    bytes = *sent;
    return {};
  };
  const auto compare = [&](bool cursors, bool differ, double& bytes, double& payload) {
    crdt::Result<void> done;
    for (std::uint64_t i = 0; done && i < kTries; ++i) {
      double sent = 0;
      double changes = 0;
      done = compare_once(cursors, differ, sent, changes);
      if (i > 0 && sent - changes >= bytes - payload) continue;
      bytes = sent;
      payload = changes;
    }
    return done;
  };
  double none = 0;
  auto done = compare(true, false, figures_.cursor_same_bytes, none);
  if (done) done = compare(true, true, figures_.cursor_differ_bytes, figures_.cursor_payload_bytes);
  if (done) done = compare(false, false, figures_.no_cursor_same_bytes, none);
  if (done) {
    done = compare(false, true, figures_.no_cursor_differ_bytes, figures_.no_cursor_payload_bytes);
  }
  kill_both();
  return done;
}

}  // namespace

crdt::Result<RepairFigures> bench_repair(const BenchRepairOptions& options,
                                         BenchProgress& progress) {
  return RepairBenchmark(options, progress).measure();
}

}  // namespace node::bench
