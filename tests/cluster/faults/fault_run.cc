#include "tests/cluster/faults/fault_run.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <map>
#include <random>
#include <set>
#include <thread>
#include <utility>

#include "node/os/text_file.h"
#include "tests/cluster/faults/people.h"
#include "tests/support/seed.h"

namespace tests {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::size_t kComplaintsShown = 12;
constexpr std::size_t kHistoriesShown = 3;  // One violation often causes others.

// Extracts "job-000012" from "lost: job-000012 v000034, at the end on peer 2".
std::string subject_of(const std::string& violation) {
  const std::size_t start = violation.find(": ") + 2;
  const std::string rest = violation.substr(start, violation.find_first_of(" ,", start) - start);
  if (!violation.starts_with("strayed")) return rest;
  const std::size_t job = violation.find("job-");
  return violation.substr(job, violation.find(',', job) - job);
}

Listeners listeners_of(const LocalCluster& cluster) {
  return {.count = cluster.size(),
          .signing_secret = cluster.signing_secret(),
          .port = [&cluster](int peer) { return cluster[peer].slack_port(); },
          .peer = [](int peer, const node::HttpAnswer&) { return peer; }};
}

void start_if_down(LocalPeer& peer) {
  if (!peer.running()) peer.start().value();
}

std::string how_to_repeat(const FaultPlanOptions& options) {
  std::string test = "./run test";
  const auto* info = testing::UnitTest::GetInstance()->current_test_info();
  if (info != nullptr) {
    test += " '" + std::string(info->test_suite_name()) + "." + info->name() + "'";
  }
  return "MUSTER_CLUSTER_SEED=" + std::to_string(options.seed) + " MUSTER_CLUSTER_SECONDS=" +
         std::to_string(std::chrono::duration_cast<std::chrono::seconds>(options.length).count()) +
         " " + test;
}

}  // namespace

std::uint64_t cluster_seed() {
  const char* given = std::getenv("MUSTER_CLUSTER_SEED");
  return given != nullptr ? std::strtoull(given, nullptr, 10) : std::random_device()();
}

std::chrono::seconds cluster_length(std::chrono::seconds otherwise) {
  const char* given = std::getenv("MUSTER_CLUSTER_SECONDS");
  const long seconds = given != nullptr ? std::strtol(given, nullptr, 10) : 0;
  return seconds > 0 ? std::chrono::seconds(seconds) : otherwise;
}

FaultRun::FaultRun(FaultPlanOptions options, std::vector<Fault> faults)
    : options_(std::move(options)),
      cluster_(create_cluster({.peers = options_.peers,
                               .relayed = true,
                               .seed = seed_of(options_.seed),
                               .settings = {{"store", {{"disk_reserve_bytes", 0}}}},
                               .timeouts = {.start = kClusterPatience}})),
      faults_(std::move(faults)) {
  for (int peer = 2; peer <= cluster_.size(); peer += 2) use_fake_clock(cluster_[peer]);
}

void FaultRun::begin(const Fault& fault) {
  const std::chrono::milliseconds delay(fault.amount);
  node::cli::PeerLinks& links = cluster_.links();
  LocalPeer& peer = cluster_[fault.peer];
  switch (fault.kind) {
    case FaultKind::kCut:
      return links.cut(fault.peer, fault.other);
    case FaultKind::kOneWay:
      return links.set_faults(fault.peer, fault.other, {.held = true});
    case FaultKind::kSlow:
      return links.set_faults(fault.peer, fault.other, {.delay = delay, .jitter = delay});
    case FaultKind::kLossy:
      return links.set_faults(fault.peer, fault.other, {.resets_per_mille = fault.amount});
    case FaultKind::kKill:
      return peer.kill();
    case FaultKind::kStop:
      return peer.signal(SIGSTOP);
    case FaultKind::kDiskFull:
      return fill_disk(peer);
    case FaultKind::kIoError:
      sync_breakers_[fault.peer] = break_syncs(peer);
      return;
    case FaultKind::kClock:
      return step_clock(peer, std::chrono::seconds(fault.amount));
  }
}

void FaultRun::end(const Fault& fault) {
  LocalPeer& peer = cluster_[fault.peer];
  switch (fault.kind) {
    case FaultKind::kCut:
      return cluster_.links().heal(fault.peer, fault.other);
    case FaultKind::kOneWay:
    case FaultKind::kSlow:
    case FaultKind::kLossy:
      return cluster_.links().set_faults(fault.peer, fault.other, {});
    case FaultKind::kKill:
      return start_if_down(peer);
    case FaultKind::kStop:
      return peer.signal(SIGCONT);
    case FaultKind::kDiskFull:
      return free_disk(peer);
    case FaultKind::kIoError:
      restore_syncs(fault.peer);
      return start_if_down(peer);  // The peer is allowed to have exited.
    case FaultKind::kClock:
      return step_clock(peer, std::chrono::seconds(0));
  }
}

void FaultRun::restore_syncs(int peer) {
  if (auto& breaker = sync_breakers_[peer]) breaker->stop(kClusterPatience);
}

void FaultRun::heal_all() {
  cluster_.links().heal_all();
  for (LocalPeer& peer : cluster_) {
    peer.signal(SIGCONT);
    restore_syncs(peer.number());
    free_disk(peer);
    step_clock(peer, std::chrono::seconds(0));
    start_if_down(peer);
  }
}

// Waits until all peers take changes and have the same state hash, and returns it.
crdt::Result<std::string> FaultRun::common_hash() {
  std::set<std::string> hashes;
  const auto are_equal = [&] {
    hashes.clear();
    for (LocalPeer& peer : cluster_) {
      // A peer whose disk keeps failing may exit, even a little later. Restart it as systemd would.
      if (!peer.running() && peer.exit_code() == 1 && !peer.start()) return false;
      const auto seen = peer.status();
      if (!seen || seen->read_only) return false;
      hashes.insert(seen->state_hash);
    }
    return hashes.size() == 1;
  };
  if (poll_until(are_equal, std::chrono::milliseconds(5), kClusterPatience)) return *hashes.begin();
  return crdt::Error("the peers did not become equal and writable" + logs_of(cluster_));
}

// Begins and ends each fault at its scheduled time.
void FaultRun::run_faults() {
  std::multimap<std::chrono::milliseconds, std::function<void()>> agenda;
  for (const Fault& fault : faults_) {
    agenda.emplace(fault.at, [this, &fault] {
      history_.note(describe_fault(fault));
      begin(fault);
    });
    agenda.emplace(fault.at + fault.lasts, [this, &fault] {
      history_.note("over: " + describe_fault(fault));
      end(fault);
    });
  }
  const auto start = Clock::now();
  for (const auto& [at, act] : agenda) {
    if (at >= options_.length) break;
    std::this_thread::sleep_until(start + at);
    act();
  }
  std::this_thread::sleep_until(start + options_.length);
}

std::vector<std::string> FaultRun::run() {
  if (const auto started = cluster_.start_all(); !started)
    return {"start: " + started.error().message};
  if (const auto hash = common_hash(); !hash) return {"start: " + hash.error().message};
  People people(listeners_of(cluster_), history_, options_.seed);
  try {
    run_faults();
    history_.note("everything heals");
    heal_all();
  } catch (const std::runtime_error& error) {  // No injected fault explains it.
    return {std::string("trouble: ") + error.what()};
  }
  people.finish();
  print_figures();
  if (std::string problem = collect(people.rooms()); !problem.empty()) {
    return {"unequal: " + problem};
  }
  return find_violations(history_.commands(), at_the_end_);
}

// A peer that was paused may still process queued requests after the hashes match. The lists
// therefore count only if the hash is the same before and after reading them.
std::string FaultRun::collect(const std::vector<std::string>& rooms) {
  const auto deadline = Clock::now() + kClusterPatience;
  for (;;) {
    const auto before = common_hash();
    if (!before) return before.error().message;
    for (int peer = 1; peer <= cluster_.size(); ++peer) {
      for (const std::string& room : rooms) {
        const auto list = list_of(cluster_[peer].slack_port(), cluster_.signing_secret(), room);
        if (!list) return "peer " + std::to_string(peer) + ": " + list.error().message;
        at_the_end_[peer][room] = *list;
      }
    }
    const auto after = common_hash();
    if (after && *after == *before) return {};
    if (Clock::now() >= deadline) return "the peers do not come to rest";
  }
}

void FaultRun::print_figures() const {
  std::map<FaultKind, int> by_kind;
  for (const Fault& fault : faults_) ++by_kind[fault.kind];
  std::size_t attempts = 0;
  std::size_t acknowledged = 0;
  for (const TypedCommand& command : history_.commands()) {
    attempts += command.attempts.size();
    if (command.acknowledged()) ++acknowledged;
  }
  std::printf(
      "seed %llu: %zu commands, %zu acknowledged, %zu tries; %zu faults of %zu kinds, "
      "%llu resets\n",
      static_cast<unsigned long long>(options_.seed), history_.commands().size(), acknowledged,
      attempts, faults_.size(), by_kind.size(),
      static_cast<unsigned long long>(cluster_.links().resets_drawn()));
  for (const FaultKind kind : options_.kinds) {
    if (std::string lack = missing_support(kind); !lack.empty()) {
      std::printf("left out: %s\n", lack.c_str());
    }
  }
}

std::string FaultRun::failure_report(const std::vector<std::string>& violations) {
  std::string out = std::to_string(violations.size()) + " violations:\n";
  std::vector<std::string> subjects;
  for (std::size_t i = 0; i < std::min(violations.size(), kComplaintsShown); ++i) {
    out += "  " + violations[i] + "\n";
    const std::string subject = subject_of(violations[i]);
    if (std::find(subjects.begin(), subjects.end(), subject) == subjects.end()) {
      subjects.push_back(subject);
    }
  }
  cluster_.keep_folder();
  const LocalPeer& last = cluster_[cluster_.size()];  // Its small disk disappears with this object.
  std::error_code ignored;
  std::filesystem::copy(last.store(), last.file("store-copy"), ignored);
  const std::string folder = cluster_.folder();
  static_cast<void>(node::write_new_file(folder + "/history", history_.text({})));
  for (std::size_t i = 0; i < std::min(subjects.size(), kHistoriesShown); ++i) {
    out += "What was said and done about " + subjects[i] + ":\n" + history_.text(subjects[i]);
  }
  out += "Configurations, logs and stores: " + folder + "/peer-N; everything said: " + folder +
         "/history\n";
  out += "To repeat it: " + how_to_repeat(options_) + "\n";
  return out;
}

}  // namespace tests
