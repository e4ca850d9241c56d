#include "tests/cluster/faults/kill_load.h"

#include <signal.h>

#include <atomic>
#include <condition_variable>
#include <cstdio>
#include <mutex>
#include <random>
#include <thread>

namespace tests {
namespace {

constexpr int kClients = 4;
constexpr int kTasksPerChannel = 10;  // Typical for an incident, and fits in one list.
constexpr int kBetweenKills = KillLoad::kCommands / (KillLoad::kKills + 2);

std::string channel_of(int number) { return "room-" + std::to_string(number / kTasksPerChannel); }

// Names have a fixed width, so that none is a prefix of another.
std::string task_of(int number) {
  char name[16];
  std::snprintf(name, sizeof name, "job-%04d", number);
  return name;
}

// Clients that retry each command until a peer acknowledges it. All prefer the same target peer, so
// that killing it always interrupts requests.
class Clients {
 public:
  explicit Clients(LocalCluster& cluster) : cluster_(cluster) {
    for (int client = 0; client < kClients; ++client) {
      threads_.emplace_back([this, client] { run(client); });
    }
  }

  ~Clients() { join(); }

  void join() {
    allow(KillLoad::kCommands);
    for (std::thread& thread : threads_) {
      if (thread.joinable()) thread.join();
    }
  }

  // Lets the clients send the first `commands`. Without a limit, they could send everything during
  // a few slow restarts, and later kills would hit idle peers.
  void allow(int commands) {
    const std::lock_guard lock(mutex_);
    allowed_ = commands;
    changed_.notify_all();
  }

  void aim_at(int peer) { target_ = peer; }

  // Waits until `acknowledged` commands have succeeded. Returns false if a client gave up.
  bool wait_for(int acknowledged) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return acknowledged_ >= acknowledged || given_up_ > 0; });
    return given_up_ == 0;
  }

  int retried() const { return retried_; }

 private:
  void run(int client) {
    for (int number = client; number < KillLoad::kCommands; number += kClients) {
      wait_until_allowed(number);
      const bool done = send_until_acknowledged(number);
      const std::lock_guard lock(mutex_);
      ++(done ? acknowledged_ : given_up_);
      changed_.notify_all();
    }
  }

  void wait_until_allowed(int number) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return number < allowed_; });
  }

  bool send_until_acknowledged(int number) {
    const node::HttpCall call =
        sign_command(slash({.text = "add " + task_of(number), .channel = channel_of(number)}));
    const auto deadline = std::chrono::steady_clock::now() + kClusterPatience;
    for (int attempt = 0; std::chrono::steady_clock::now() < deadline; ++attempt) {
      const int peer = 1 + (target_ - 1 + attempt) % cluster_.size();
      node::HttpClient client("127.0.0.1", cluster_[peer].slack_port(), std::chrono::seconds(3));
      const auto answer = client.call(call);
      // A refusal also has status 200, so that Slack shows it. Only an acknowledgement names the
      // task.
      if (answer && answer->status == 200 && count_of(answer->body, task_of(number)) > 0) {
        return true;
      }
      ++retried_;
      // No peer accepted it. Pause briefly, so that retries overlap the restart.
      if (peer == cluster_.size()) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return false;
  }

  LocalCluster& cluster_;
  std::atomic<int> target_{1};
  std::atomic<int> retried_{0};
  std::mutex mutex_;
  std::condition_variable changed_;
  int allowed_ = 0;
  int acknowledged_ = 0;
  int given_up_ = 0;
  std::vector<std::thread> threads_;  // Declared last, because they use the members above.
};

// Kills and restarts the peer `first`, or all peers beginning with that one.
std::string restart(LocalCluster& peers, int first, bool all) {
  const int count = all ? peers.size() : 1;
  const auto nth = [&](int i) { return 1 + (first - 1 + i) % peers.size(); };
  for (int i = 0; i < count; ++i) peers[nth(i)].signal(SIGKILL);  // Kill all at once.
  for (int i = 0; i < count; ++i) peers[nth(i)].kill();           // Then reap them.
  for (int i = 0; i < count; ++i) {
    if (auto started = peers[nth(i)].start(); !started) return started.error().message;
  }
  return {};
}

}  // namespace

std::string KillLoad::run() {
  const unsigned seed = std::random_device()();
  std::mt19937 random(seed);
  Clients clients(cluster_);
  int target = 1;
  for (int kill = 1; kill <= kKills; ++kill) {
    clients.aim_at(target);
    const int moment = (kill - 1) * kBetweenKills + static_cast<int>(random() % kBetweenKills);
    clients.allow(moment + kBetweenKills / 2);
    if (!clients.wait_for(moment)) return "a command found no peer";
    // Kills at a random point of a request, possibly between its commit and its reply.
    std::this_thread::sleep_for(std::chrono::microseconds(random() % 4000));
    const bool all = options_.all_every > 0 && kill % options_.all_every == 0;
    if (std::string problem = restart(cluster_, target, all); !problem.empty()) return problem;
    target = 1 + static_cast<int>(random() % 3);
  }
  clients.allow(kCommands);
  if (!clients.wait_for(kCommands)) return "a command found no peer";
  clients.join();
  if (options_.all_every > 0) {
    if (std::string problem = restart(cluster_, target, true); !problem.empty()) return problem;
  }
  std::printf("%d commands, %d kills at moments drawn from %u, %d attempts were retried\n",
              kCommands, kKills, seed, clients.retried());
  return settle(cluster_);
}

std::vector<std::string> KillLoad::violations() {
  std::vector<std::string> violations;
  for (int peer = 1; peer <= cluster_.size(); ++peer) {
    for (int first = 0; first < kCommands; first += kTasksPerChannel) {
      const std::string list = list_on(cluster_[peer], channel_of(first));
      for (int number = first; number < first + kTasksPerChannel; ++number) {
        const int count = count_of(list, task_of(number));
        const std::string where = task_of(number) + " on peer " + std::to_string(peer);
        if (count == 0) violations.push_back("lost: " + where);
        if (count > 1) violations.push_back("twice: " + where);
      }
    }
  }
  return violations;
}

}  // namespace tests
