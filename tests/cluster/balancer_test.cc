// Five real peers behind HAProxy, under load, while peers are restarted, killed and stopped.
#include "tests/cluster/balancer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <atomic>
#include <condition_variable>
#include <cstdio>
#include <fstream>
#include <map>
#include <mutex>
#include <thread>

#include "slack/base/text/form.h"
#include "slack/workspace/inbound/signature.h"
#include "tests/cluster/cluster.h"
#include "tests/support/loopback_server.h"
#include "tests/support/places.h"

namespace {

using testing::IsEmpty;
using tests::Balancer;
using namespace std::chrono_literals;

constexpr int kPeers = 5;
constexpr int kClients = 4;
constexpr int kTasksPerChannel = 10;  // Typical for an incident, and fits in one list.
constexpr int kAttemptsMax = 3;       // A user retries after an error.

std::string channel_of(int number) { return "room-" + std::to_string(number / kTasksPerChannel); }

// Names have a fixed width, so that none is a prefix of another.
std::string task_of(int number) {
  char name[16];
  std::snprintf(name, sizeof name, "job-%06d", number);
  return name;
}

struct BehindBalancer : testing::Test {
  void SetUp() override {
    if (!Balancer::missing().empty()) GTEST_SKIP() << "left out: " << Balancer::missing();
    backends.start_all().value();
    auto balancer = Balancer::start(backends.slack_ports(), kPeers, scratch.path(), routing);
    ASSERT_TRUE(balancer) << balancer.error().message;
    proxy = std::move(*balancer);
  }

  node::HttpCall sign(const std::string& target, const char* type, const std::string& body) const {
    node::HttpCall call{"POST", target, {}, body};
    const auto now = std::chrono::floor<std::chrono::seconds>(
        std::chrono::system_clock::now().time_since_epoch());
    call.headers = {{"Content-Type", type},
                    {"X-Slack-Request-Timestamp", std::to_string(now.count())},
                    {"X-Slack-Signature", slack::sign(backends.signing_secret(), now, body)}};
    return call;
  }

  // Sends the request and returns the peer that the balancer chose.
  std::string peer_of(const node::HttpCall& call) const {
    node::HttpClient client("127.0.0.1", proxy->port(), 3s);
    const auto answer = client.call(call);
    return answer ? std::string(answer->header("x-muster-peer")) : answer.error().message;
  }

  void expect_each_task_once_everywhere(int typed) {
    const auto settled = backends.settle(tests::Process::kPatience);
    ASSERT_TRUE(settled) << settled.error().message;
    for (int peer = 1; peer <= kPeers; ++peer) {
      std::string list;
      for (int number = 0; number < typed; ++number) {
        if (number % kTasksPerChannel == 0) {
          const tests::UserCommand input{.text = "list all", .channel = channel_of(number)};
          const auto answer = backends[peer].send(
              node::cli::signed_call(tests::slash(input), backends.signing_secret()));
          ASSERT_TRUE(answer) << answer.error().message;
          list = answer->body;
        }
        EXPECT_EQ(tests::count_of(list, task_of(number)), 1) << task_of(number) << " on " << peer;
      }
    }
  }

  Balancer::Channels routing = Balancer::Channels::kStick;
  tests::TemporaryFolder scratch;
  // The drain never times out. A second signal ends it once HAProxy has noticed it.
  tests::LocalCluster backends =
      tests::create_cluster({.peers = kPeers, .settings = {{"drain_ms", 600'000}}});
  std::unique_ptr<Balancer> proxy;
};

// Threads that keep sending commands until they are stopped.
class Load {
 public:
  Load(Balancer& balancer, const std::string& secret) : port_(balancer.port()), secret_(secret) {
    for (int client = 0; client < kClients; ++client) threads_.emplace_back([this] { run(); });
  }
  ~Load() { finish(); }

  // Waits until `commands` more commands have been acknowledged.
  bool wait_for_commands(int commands) {
    std::unique_lock lock(mutex_);
    const int wanted = acknowledged_ + commands;
    return changed_.wait_for(lock, tests::Process::kPatience,
                             [&] { return acknowledged_ >= wanted; });
  }

  void finish() {
    stopping_ = true;
    for (std::thread& thread : threads_) {
      if (thread.joinable()) thread.join();
    }
  }

  struct Answered {
    int together = 0;  // Requests served by the peer that served most of their channel.
    int all = 0;
  };
  [[nodiscard]] Answered answered() {
    const std::lock_guard lock(mutex_);
    Answered sum;
    for (const auto& [channel, by_peer] : answered_by_) {
      int most = 0;
      for (const auto& [peer, count] : by_peer) {
        most = std::max(most, count);
        sum.all += count;
      }
      sum.together += most;
    }
    return sum;
  }

  // Call these after finish().
  [[nodiscard]] int typed() const { return next_; }
  [[nodiscard]] int repeated() const { return repeated_; }
  [[nodiscard]] const std::vector<std::string>& failed() const { return failed_; }

 private:
  void run() {
    node::HttpClient client("127.0.0.1", port_, 3s);  // Slack's timeout.
    while (!stopping_) {
      type(client, next_++);
      std::this_thread::sleep_for(2ms);  // A moderate load.
    }
  }

  void type(node::HttpClient& client, int number) {
    const tests::UserCommand input{.text = "add " + task_of(number), .channel = channel_of(number)};
    const node::HttpCall call = node::cli::signed_call(tests::slash(input), secret_);
    std::string why;
    for (int attempt = 1; attempt <= kAttemptsMax; ++attempt) {
      const auto answer = client.call(call);
      // A refusal also has status 200, so that Slack shows it. Only an acknowledgement names the
      // task.
      if (answer && answer->status == 200 && tests::count_of(answer->body, task_of(number)) > 0) {
        const std::lock_guard lock(mutex_);
        ++acknowledged_;
        ++answered_by_[channel_of(number)][std::string(answer->header("x-muster-peer"))];
        return changed_.notify_all();
      }
      ++repeated_;
      why = answer ? std::to_string(answer->status) + " " + answer->body : answer.error().message;
    }
    const std::lock_guard lock(mutex_);
    failed_.push_back(task_of(number) + ": " + why);
  }

  const std::uint16_t port_;
  const std::string secret_;
  std::atomic<bool> stopping_{false};
  std::atomic<int> next_{0};
  std::atomic<int> repeated_{0};
  std::mutex mutex_;
  std::condition_variable changed_;
  int acknowledged_ = 0;
  std::map<std::string, std::map<std::string, int>> answered_by_;  // By channel and peer.
  std::vector<std::string> failed_;
  std::vector<std::thread> threads_;  // Declared last, because they use the members above.
};

// Peers that were removed or have a full disk refuse changes until the next health check.
TEST(BehindBalancerWithUnfitPeers, UsersSeeTheReasonIfEveryPeerRefusesChanges) {
  if (!Balancer::missing().empty()) GTEST_SKIP() << "left out: " << Balancer::missing();
  std::atomic<int> asked = 0;
  const tests::LoopbackServer peer([&](int socket, int) {
    const std::string head = tests::read_until(socket, "\r\n\r\n");
    if (head.empty()) return;  // The balancer was stopped during a check.
    const bool check = head.starts_with("GET /readyz");
    if (!check) {
      EXPECT_NE(tests::read_until(socket, "list"), "");
      EXPECT_THAT(head, testing::HasSubstr("x-muster-balanced: 1"));
      ++asked;
    }
    tests::write_all(socket, std::string(check ? "HTTP/1.1 200 OK" : "HTTP/1.1 503 Not now") +
                                 "\r\nContent-Type: application/json\r\nContent-Length: 2\r\n"
                                 "Connection: close\r\n\r\n{}");
  });
  const tests::TemporaryFolder folder;
  const auto balancer = Balancer::start({peer.port()}, 1, folder.path());
  ASSERT_TRUE(balancer) << balancer.error().message;
  node::HttpClient client("127.0.0.1", (*balancer)->port(), 10s);
  const auto answer = client.call({"POST", "/slack/commands", {}, "text=list"});
  ASSERT_TRUE(answer) << answer.error().message;
  EXPECT_EQ(answer->status, 200);
  EXPECT_EQ(answer->body, "{}");
  EXPECT_GT(asked, 1) << "others were to be tried";
}

TEST_F(BehindBalancer, AllRequestsOfAChannelGoToOnePeer) {
  const char* form = "application/x-www-form-urlencoded";
  std::map<std::string, int> peers;
  for (int i = 0; i < 20; ++i) {
    const std::string channel = "C0ROOM" + std::to_string(i);
    const std::string command = peer_of(sign("/slack/commands", form, "channel_id=" + channel));
    const std::string button =
        "{\"type\":\"block_actions\",\"channel\":{\"id\":\"" + channel + "\"}}";
    const std::string event =
        "{\"type\":\"event_callback\",\"event\":{\"channel\":\"" + channel + "\"}}";
    EXPECT_EQ(peer_of(sign("/slack/events", form, slack::form_encode("payload", button))), command);
    EXPECT_EQ(peer_of(sign("/slack/events", "application/json", event)), command);
    ++peers[command];
  }
  EXPECT_GT(peers.size(), 1u);
}

TEST_F(BehindBalancer, OnlySlacksPathsAreServed) {
  node::HttpClient client("127.0.0.1", proxy->port(), 3s);
  for (const char* target : {"/readyz", "/healthz", "/metrics", "/status", "/"}) {
    const auto answer = client.call({"GET", target, {}, {}});
    ASSERT_TRUE(answer) << answer.error().message;
    EXPECT_EQ(answer->status, 404) << target;
  }
}

// A new secret is rolled out peer by peer, and a peer with the wrong one refuses Slack's requests.
// Retries must reach every peer. With a hash they can alternate between two.
TEST_F(BehindBalancer, NoRequestFailsIfMostPeersHaveAnotherSigningSecret) {
  for (const int peer : {1, 2, 3}) backends[peer].kill();
  // The shared file stays as it is, because the running peers would reload it.
  const auto other_secret = scratch.path() / "other-secret";
  std::ofstream(other_secret) << "another";
  for (const int peer : {1, 2, 3}) {
    backends[peer]
        .merge_settings({{"slack", {{"signing_secret_file", other_secret.string()}}}})
        .value();
    backends[peer].start().value();
  }
  ASSERT_TRUE(proxy->wait_until_all_up());
  const long before = proxy->redispatched();
  node::HttpClient client("127.0.0.1", proxy->port(), 3s);
  for (int i = 0; i < 20; ++i) {
    const tests::UserCommand input{.text = "list", .channel = "C0ROOM" + std::to_string(i)};
    const auto answer =
        client.call(node::cli::signed_call(tests::slash(input), backends.signing_secret()));
    ASSERT_TRUE(answer) << answer.error().message;
    EXPECT_EQ(answer->status, 200) << answer->body;
  }
  EXPECT_GT(proxy->redispatched(), before);
}

TEST_F(BehindBalancer, NoRequestFailsOrIsLostWhilePeersAreRestartedKilledAndStopped) {
  constexpr int kAtFirst = 300;
  // HAProxy ties a channel to the peer that first answers for it.
  for (int number = 0; number < kAtFirst; number += kTasksPerChannel) {
    const tests::UserCommand input{.text = "list", .channel = channel_of(number)};
    peer_of(node::cli::signed_call(tests::slash(input), backends.signing_secret()));
  }
  Load load(*proxy, backends.signing_secret());
  ASSERT_TRUE(load.wait_for_commands(kAtFirst));
  const auto [together, all] = load.answered();
  EXPECT_GE(together * 10, all * 9) << "channels do not stay on one peer";

  const long before = proxy->redispatched();
  for (int peer = 1; peer <= kPeers; ++peer) {
    backends[peer].signal(SIGTERM);
    ASSERT_TRUE(proxy->wait_until(peer, false)) << "a draining peer looks ready";
    EXPECT_TRUE(backends[peer].running()) << "it did not wait for HAProxy to look away";
    EXPECT_TRUE(backends[peer].stop());  // The second signal.
    ASSERT_TRUE(load.wait_for_commands(20));
    backends[peer].start().value();
    ASSERT_TRUE(proxy->wait_until_all_up());
  }
  const long rolling = proxy->redispatched() - before;

  backends[2].kill();
  ASSERT_TRUE(load.wait_for_commands(100));
  backends[2].start().value();
  ASSERT_TRUE(proxy->wait_until_all_up());

  backends[3].signal(SIGSTOP);
  ASSERT_TRUE(load.wait_for_commands(100));
  ASSERT_TRUE(proxy->wait_until(3, false));
  backends[3].signal(SIGCONT);
  ASSERT_TRUE(proxy->wait_until_all_up());
  ASSERT_TRUE(load.wait_for_commands(50));
  load.finish();

  std::printf(
      "%d commands; %d of %d at their channel's peer; %ld given to another peer in the "
      "rolling restart, %ld in all; %d repeated by their author\n",
      load.typed(), together, all, rolling, proxy->redispatched() - before, load.repeated());
  EXPECT_THAT(load.failed(), IsEmpty());
  EXPECT_LE(load.repeated() * 100, load.typed()) << "HAProxy should have tried another peer";
  expect_each_task_once_everywhere(load.typed());
}

// Channel affinity is only an optimization. Correctness must not depend on it.
struct BehindBalancerWithoutAffinity : BehindBalancer {
  BehindBalancerWithoutAffinity() { routing = Balancer::Channels::kScatter; }
};

TEST_F(BehindBalancerWithoutAffinity, NoChangeIsLostOrDuplicated) {
  Load load(*proxy, backends.signing_secret());
  ASSERT_TRUE(load.wait_for_commands(200));
  load.finish();
  const auto [together, all] = load.answered();
  EXPECT_LT(together * 2, all) << "channels stay on one peer all the same";
  EXPECT_THAT(load.failed(), IsEmpty());
  expect_each_task_once_everywhere(load.typed());
}

}  // namespace
