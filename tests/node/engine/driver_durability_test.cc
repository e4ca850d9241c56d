// Sends a thousand commands while the receiving peer repeatedly loses power. Every acknowledged
// command must then be on every peer, exactly once. Two more tests show that the check can fail.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "node/engine/driver.h"
#include "tests/support/replica_cluster.h"
#include "tests/support/store_view.h"

namespace {

using node::ExchangeId;
using node::HttpReply;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using tests::ReplicaCluster;
using tests::SignedCommand;
using tests::StoreView;
using namespace std::chrono_literals;

constexpr int kCommands = 1'000;
constexpr int kCrashesMin = 50;
constexpr int kClients = 4;
constexpr int kTasksPerChannel = 10;

struct Faults {
  bool lose_syncs = false;
  bool late_commits = false;
};

// Small enough that nearly every commit flushes, and journals reach their limit.
constexpr node::WriteBehind::Limits kWriteBehind{8'192, 64};

enum class Kind { kStoreAlone, kWriteBehind };

// Checks the final state. Returns one message for each violation of durability.
std::vector<std::string> violations_in(ReplicaCluster& cluster,
                                       const std::set<std::string>& acknowledged) {
  std::vector<std::string> violations;
  std::vector<StoreView> views;
  for (std::size_t node = 0; node < cluster.size(); ++node) {
    node::MemoryStore store = cluster.placed(node);
    views.push_back(tests::view_of(store));
  }
  const StoreView& first = views.front();
  for (std::size_t node = 0; node < cluster.size(); ++node) {
    const std::string where = " on " + std::to_string(node);
    const StoreView& view = views[node];
    for (const std::string& task : acknowledged) {
      if (!view.texts.contains(task)) violations.push_back(("lost " + task).append(where));
    }
    for (const auto& [text, count] : view.texts) {
      if (count > 1) violations.push_back(("twice " + text).append(where));
    }
    if (view.digest != first.digest) violations.push_back("other digest" + where);
    if (view.documents != first.documents) violations.push_back("other documents" + where);
  }
  return violations;
}

class Scenario {
 public:
  Scenario(std::uint64_t seed, Kind kind, Faults faults)
      : cluster_(3, seed, options_of(kind, faults)) {
    for (std::size_t i = 0; i < 3; ++i) cluster_.store(i).set_lose_syncs(faults.lose_syncs);
  }

  // Returns true if every command was acknowledged and the cluster settled.
  bool run() {
    for (long step = 0; step < 2'000'000; ++step) {
      if (acknowledged_.size() == kCommands && crashes_ >= kCrashesMin) break;
      for (Client& client : clients_) act(client);
      move();
      for (std::size_t i = 0; i < 3; ++i) {
        if (!cluster_.running(i) && cluster_.rng().below(20) == 0) cluster_.start(i);
      }
    }
    // The last power cut hits all peers at once.
    for (std::size_t i = 0; i < 3; ++i) cluster_.crash(i);
    for (std::size_t i = 0; i < 3; ++i) cluster_.start(i);
    return acknowledged_.size() == kCommands && cluster_.settle();
  }

  std::vector<std::string> violations() { return violations_in(cluster_, acknowledged_); }
  int crashes() const { return crashes_; }

 private:
  static ReplicaCluster::Options options_of(Kind kind, Faults faults) {
    ReplicaCluster::Options options;
    options.late_commits = faults.late_commits;
    if (kind == Kind::kWriteBehind) options.write_behind = kWriteBehind;
    return options;
  }

  struct Client {
    std::string task;  // Empty while the client is idle.
    SignedCommand command;
    std::size_t node = 0;
    ExchangeId exchange;
    crdt::Instant sent;
  };

  // Sends a command and awaits its reply. Retries on another peer after a refusal, a broken
  // connection or three seconds.
  void act(Client& client) {
    if (client.task.empty()) {
      if (next_ == kCommands) return;
      client.task = "job-" + std::to_string(10'000 + next_);
      client.command = cluster_.command("add " + client.task, "U1",
                                        "C" + std::to_string(next_ / kTasksPerChannel));
      ++next_;
      return send(client, target_);
    }
    const HttpReply* reply = cluster_.reply(client.node, client.exchange);
    if (reply != nullptr && !reply->body.contains("nothing was changed")) {
      acknowledged_.insert(client.task);
      client.task.clear();
      return;
    }
    const bool lost =
        client.exchange == ExchangeId{} || reply != nullptr || !cluster_.running(client.node) ||
        cluster_.given_up(client.node, client.exchange) || cluster_.now().steady - client.sent > 3s;
    if (lost) send(client, (client.node + 1 + cluster_.rng().below(2)) % 3);
  }

  void send(Client& client, std::size_t node) {
    for (int i = 0; i < 3 && !cluster_.running(node); ++i) node = (node + 1) % 3;
    client.exchange = ExchangeId{};
    if (!cluster_.running(node)) return;
    client.node = node;
    client.sent = cluster_.now().steady;
    client.exchange = cluster_.submit(node, cluster_.request(client.command));
  }

  void move() {
    const std::uint64_t roll = cluster_.rng().below(100);
    const std::size_t node = cluster_.rng().below(3);
    if (roll < 50) {
      cluster_.deliver_one();
    } else if (roll < 95) {
      if (cluster_.run_batch(node) && node == target_) maybe_crash();
    } else {
      cluster_.pass(std::chrono::milliseconds(1 + cluster_.rng().below(40)));
    }
  }

  // Crashes the receiving peer, either now or between its next commit and that commit's effects.
  // Sometimes crashes all peers.
  void maybe_crash() {
    if (cluster_.rng().below(3) != 0) return;
    ++crashes_;
    const std::uint64_t roll = cluster_.rng().below(10);
    for (std::size_t i = 0; i < 3; ++i) {
      if (cluster_.running(i) && (i == target_ || roll == 0)) {
        roll < 4 ? cluster_.crash(i) : cluster_.crash_before_effects(i);
      }
    }
    target_ = cluster_.rng().below(3);
  }

  ReplicaCluster cluster_;
  std::vector<Client> clients_{kClients};
  std::set<std::string> acknowledged_;
  int next_ = 0;
  int crashes_ = 0;
  std::size_t target_ = 0;
};

class DriverDurability : public testing::TestWithParam<Kind> {};

INSTANTIATE_TEST_SUITE_P(All, DriverDurability,
                         testing::Values(Kind::kStoreAlone, Kind::kWriteBehind));

TEST_P(DriverDurability, EveryAcknowledgedCommandSurvivesCrashesExactlyOnce) {
  Scenario scenario(1, GetParam(), {});
  ASSERT_TRUE(scenario.run());
  EXPECT_GE(scenario.crashes(), kCrashesMin);
  EXPECT_THAT(scenario.violations(), IsEmpty());
}

// The same scenario without fsync.
TEST_P(DriverDurability, TheCheckerDetectsLostSyncs) {
  Scenario scenario(1, GetParam(), {.lose_syncs = true, .late_commits = false});
  ASSERT_TRUE(scenario.run());
  EXPECT_THAT(scenario.violations(), Contains(HasSubstr("lost")));
}

// The same scenario with effects that precede their commit.
TEST_P(DriverDurability, TheCheckerDetectsEffectsSentBeforeTheirCommit) {
  Scenario scenario(1, GetParam(), {.lose_syncs = false, .late_commits = true});
  ASSERT_TRUE(scenario.run());
  EXPECT_THAT(scenario.violations(), Contains(HasSubstr("lost")));
}

}  // namespace
