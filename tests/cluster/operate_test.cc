// Operates a cluster while users work through the balancer. A peer joins. One is drained, removed
// and rejoins under a new identity. One dies and is replaced. One is restored from a backup. Then
// all are restarted in turn. No command may fail, no acknowledged change may be lost, and at the
// end every peer must show every change once.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/os/text_file.h"
#include "tests/cluster/balancer.h"
#include "tests/cluster/faults/fault_run.h"
#include "tests/cluster/faults/people.h"
#include "tests/cluster/roster_cluster.h"

namespace {

namespace fs = std::filesystem;
using testing::IsEmpty;
using tests::Balancer;
using tests::CommandResult;
using tests::History;
using tests::People;
using tests::RosterCluster;
using tests::TypedCommand;

constexpr int kPlaces = 5;      // The balancer's server addresses. A new peer can reuse one.
constexpr int kCommands = 100;  // Between two steps: about a second of load.

// Peers are numbered by their task-number suffix, which is never reused.
int number_of(char suffix) { return 1 + suffix - 'a'; }

struct Operate : testing::Test {
  void SetUp() override {
    if (!Balancer::missing().empty()) GTEST_SKIP() << "left out: " << Balancer::missing();
    prepare("a");
    ASSERT_TRUE(cluster.serve("a"));
    for (const char* name : {"b", "c", "d"}) join(name);
    std::vector<std::uint16_t> ports;
    for (const char* name : {"a", "b", "c", "d", "e"}) ports.push_back(cluster.slack_port(name));
    auto balancer = Balancer::start(ports, kPlaces - 1, folder.path());
    ASSERT_TRUE(balancer) << balancer.error().message;
    proxy = std::move(*balancer);
    people.emplace(listeners(), history, tests::cluster_seed());
    people->wait_for_commands(kCommands);
  }

  // The long reply hold means that an acknowledged change is on every peer even on a busy machine,
  // so a peer may die permanently. The drain never times out; a second signal ends it.
  void prepare(const std::string& name) {
    cluster.configure(name, "/reply_hold_ms", 2000);
    cluster.configure(name, "/drain_ms", 600'000);
  }

  void join(const std::string& name) {
    const CommandResult joined = cluster.join(name, cluster.invite());
    ASSERT_EQ(joined.code, 0) << joined.output;
    prepare(name);
    ASSERT_TRUE(cluster.serve(name));
  }

  tests::Listeners listeners() {
    const auto peer = [this](int, const node::HttpAnswer& answer) -> int {
      const int place = Balancer::peer_named(answer.header("x-muster-peer"));
      return place == 0 ? 0 : at_place[static_cast<std::size_t>(place - 1)].load();
    };
    return {.count = 1,
            .signing_secret = RosterCluster::kSigningSecret,
            .port = [this](int) { return proxy->port(); },
            .peer = peer};
  }

  // A new peer waits only 2 s for the others before it is ready. Their replies wait for it only
  // after it has reached the end of their logs.
  void wait_until_caught_up(const std::string& name) {
    const auto level = [&](const std::string& from, const std::string& to) {
      const auto status = cluster.status(from);
      return status && std::ranges::any_of(status->peers, [&](const auto& link) {
               return link.name == to && link.state == "linked" && link.lag == 0;
             });
    };
    const auto status = cluster.status(name);
    ASSERT_TRUE(status) << status.error().message;
    for (const auto& other : status->peers) {
      ASSERT_TRUE(RosterCluster::eventually([&] { return level(name, other.name); })) << other.name;
      ASSERT_TRUE(RosterCluster::eventually([&] { return level(other.name, name); })) << other.name;
    }
  }

  // The workload continues until the peer is in service. It then pauses, because a lag of zero is
  // rarely seen under load.
  void wait_until_served_by(const std::string& name, int place) {
    ASSERT_TRUE(proxy->wait_until(place, true)) << "place " << place;
    people->set_paused(true);
    wait_until_caught_up(name);
    people->set_paused(false);
    if (HasFatalFailure()) return;
    people->wait_for_commands(kCommands);
  }

  // Starts a new node at the address of one that is gone. The history counts it as another peer.
  void replace_peer(const std::string& old, const std::string& name, int place, char suffix) {
    at_place[static_cast<std::size_t>(place - 1)] = number_of(suffix);
    cluster.take_over(name, old);
    history.note(name + " comes in place of " + old);
    ASSERT_NO_FATAL_FAILURE(join(name));
    ASSERT_NO_FATAL_FAILURE(wait_until_served_by(name, place));
  }

  void remove(const std::string& name) {
    const CommandResult removed = cluster.operate({"peers", "remove", name});
    EXPECT_EQ(removed.code, 0) << removed.output;
  }

  void drain_and_remove_b() {
    history.note("b is drained and removed");
    const CommandResult drained = cluster.operate({"peers", "drain", "b"});
    EXPECT_EQ(drained.code, 0) << drained.output;
    ASSERT_TRUE(proxy->wait_until(2, false));
    remove("b");
    people->wait_for_commands(kCommands);
    cluster.kill("b");
  }

  void lose_c() {
    history.note("c dies for good");
    cluster.kill("c");
    ASSERT_TRUE(proxy->wait_until(3, false));
    people->wait_for_commands(kCommands);
    ASSERT_TRUE(RosterCluster::eventually([&] { return cluster.linked("a") == 3; }));
    const CommandResult removed = cluster.operate({"peers", "remove", "c", "--force"});
    EXPECT_EQ(removed.code, 0) << removed.output;
    fs::remove_all(cluster.dir("c"));
  }

  void restore_d() {
    const std::string config = cluster.dir("d") + "/config.json";
    const std::string file = (folder.path() / "backup").string();
    const CommandResult made = cluster.muster({"backup", "--config", config, "--to", file});
    ASSERT_EQ(made.code, 0) << made.output;
    people->wait_for_commands(kCommands);
    history.note("d loses its disk");
    ASSERT_NO_FATAL_FAILURE(stop("d", 4));
    fs::remove_all(cluster.dir("d") + "/store");
    const CommandResult restored = cluster.muster({"restore", file, "--config", config});
    ASSERT_EQ(restored.code, 0) << restored.output;
    history.note("d is restored");
    ASSERT_TRUE(cluster.serve("d"));
    ASSERT_NO_FATAL_FAILURE(wait_until_served_by("d", 4));
  }

  void stop(const std::string& name, int place) {
    cluster.signal(name, SIGTERM);
    ASSERT_TRUE(proxy->wait_until(place, false)) << "a draining peer looks ready";
    EXPECT_TRUE(cluster.stop(name));
  }

  void restart_each(const std::vector<std::string>& names) {
    int place = 0;
    for (const std::string& name : names) {
      history.note(name + " is restarted");
      ASSERT_NO_FATAL_FAILURE(stop(name, ++place));
      ASSERT_TRUE(cluster.serve(name));
      ASSERT_TRUE(proxy->wait_until_all_up());
    }
    people->wait_for_commands(kCommands);
  }

  // Returns the commands that were never acknowledged. Expects that at most 1% needed a retry.
  std::vector<std::string> failed() {
    std::vector<std::string> failed;
    std::size_t repeated = 0;
    for (const TypedCommand& command : history.commands()) {
      if (command.attempts.size() > 1 && !command.attempts.front().acknowledged) ++repeated;
      if (command.acknowledged() || history.lost_to_later_edit(command)) continue;
      failed.push_back(command.text + ": " + command.attempts.back().answer);
    }
    std::printf(
        "%zu commands, %zu failed, %zu repeated by their author, %ld given to another peer\n",
        history.commands().size(), failed.size(), repeated, proxy->redispatched());
    EXPECT_LE(repeated * 100, history.commands().size()) << "HAProxy should have tried another";
    return failed;
  }

  tests::FinalLists lists(const std::vector<std::string>& names, const std::string& suffixes) {
    tests::FinalLists lists;
    for (std::size_t i = 0; i < names.size(); ++i) {
      for (const std::string& room : people->rooms()) {
        const auto list =
            tests::list_of(cluster.slack_port(names[i]), RosterCluster::kSigningSecret, room);
        EXPECT_TRUE(list) << names[i] << ": " << list.error().message;
        if (list) lists[number_of(suffixes[i])][room] = *list;
      }
    }
    return lists;
  }

  tests::TemporaryFolder folder;
  RosterCluster cluster;
  std::unique_ptr<Balancer> proxy;
  std::array<std::atomic<int>, kPlaces> at_place{1, 2, 3, 4, 5};
  History history;
  std::optional<People> people;  // Declared last, because it uses the members above.
};

TEST_F(Operate, NoCommandFailsOrIsLostWhilePeersJoinLeaveDieAndRestart) {
  history.note("e joins");
  ASSERT_NO_FATAL_FAILURE(join("e"));
  ASSERT_NO_FATAL_FAILURE(wait_until_served_by("e", 5));
  ASSERT_NO_FATAL_FAILURE(drain_and_remove_b());
  ASSERT_NO_FATAL_FAILURE(replace_peer("b", "b-again", 2, 'f'));
  ASSERT_NO_FATAL_FAILURE(lose_c());
  ASSERT_NO_FATAL_FAILURE(replace_peer("c", "c-again", 3, 'g'));
  ASSERT_NO_FATAL_FAILURE(restore_d());
  const std::vector<std::string> names = {"a", "b-again", "c-again", "d", "e"};
  ASSERT_NO_FATAL_FAILURE(restart_each(names));
  people->finish();

  EXPECT_THAT(failed(), IsEmpty());
  const auto settled = cluster.settle(names);
  ASSERT_TRUE(settled) << settled.error().message;
  const auto broken = tests::find_violations(history.commands(), lists(names, "afgde"));
  EXPECT_THAT(broken, IsEmpty());
  if (!HasFailure()) return;
  const std::string file = folder.keep() / "history";
  static_cast<void>(node::write_new_file(file, history.text({})));
  std::printf("everything said and done: %s\n", file.c_str());
}

}  // namespace
