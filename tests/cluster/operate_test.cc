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
#include "tests/cluster/cluster.h"
#include "tests/cluster/faults/fault_run.h"
#include "tests/cluster/faults/people.h"

namespace {

namespace fs = std::filesystem;
using node::cli::CommandResult;
using testing::IsEmpty;
using tests::Balancer;
using tests::History;
using tests::LocalCluster;
using tests::People;
using tests::TypedCommand;

constexpr int kPlaces = 5;      // The balancer's server addresses. A new peer can reuse one.
constexpr int kCommands = 100;  // Between two steps: about a second of load.

struct Operate : testing::Test {
  void SetUp() override {
    if (!Balancer::missing().empty()) GTEST_SKIP() << "left out: " << Balancer::missing();
    cluster.start_all().value();
    cluster.add("e").value();
    auto balancer = Balancer::start(cluster.slack_ports(), kPlaces - 1, folder.path());
    ASSERT_TRUE(balancer) << balancer.error().message;
    proxy = std::move(*balancer);
    people.emplace(listeners(), history, tests::cluster_seed());
    people->wait_for_commands(kCommands);
  }

  void join(int peer) {
    invite_and_join(cluster, cluster[peer]).value();
    ASSERT_TRUE(cluster[peer].start());
  }

  tests::Listeners listeners() {
    const auto peer = [this](int, const node::HttpAnswer& answer) -> int {
      const int place = Balancer::peer_named(answer.header("x-muster-peer"));
      return place == 0 ? 0 : at_place[static_cast<std::size_t>(place - 1)].load();
    };
    return {.count = 1,
            .signing_secret = tests::kSigningSecret,
            .port = [this](int) { return proxy->port(); },
            .peer = peer};
  }

  // A new peer waits only 2 s for the others before it is ready. Their replies wait for it only
  // after it has reached the end of their logs.
  void wait_until_caught_up(int peer) {
    const std::string name = cluster[peer].name();
    const auto level = [&](const std::string& from, const std::string& to) {
      const auto status = std::ranges::find(cluster, from, &tests::LocalPeer::name)->status();
      return status && std::ranges::any_of(status->peers, [&](const auto& link) {
               return link.name == to && link.state == "linked" && link.lag == 0;
             });
    };
    const auto status = cluster[peer].status();
    ASSERT_TRUE(status) << status.error().message;
    for (const auto& other : status->peers) {
      ASSERT_TRUE(tests::poll_until([&] { return level(name, other.name); })) << other.name;
      ASSERT_TRUE(tests::poll_until([&] { return level(other.name, name); })) << other.name;
    }
  }

  // The workload continues until the peer is in service. It then pauses, because a lag of zero is
  // rarely seen under load.
  void wait_until_served_by(int peer, int place) {
    ASSERT_TRUE(proxy->wait_until(place, true)) << "place " << place;
    people->set_paused(true);
    wait_until_caught_up(peer);
    people->set_paused(false);
    if (HasFatalFailure()) return;
    people->wait_for_commands(kCommands);
  }

  // Starts a new node at the address of one that is gone. The history counts it as another peer.
  void replace_peer(int old, const std::string& name) {
    const int peer = cluster.add(name).value();
    at_place[static_cast<std::size_t>(old - 1)] = peer;
    cluster[peer].take_ports_of(cluster[old]);
    history.note(name + " comes in place of " + cluster[old].name());
    ASSERT_NO_FATAL_FAILURE(join(peer));
    ASSERT_NO_FATAL_FAILURE(wait_until_served_by(peer, old));
  }

  void remove(const std::string& name) {
    const CommandResult removed = run_as_operator(cluster, {"peers", "remove", name});
    EXPECT_EQ(removed.code, 0) << removed.output;
  }

  void drain_and_remove_b() {
    history.note("b is drained and removed");
    const CommandResult drained = run_as_operator(cluster, {"peers", "drain", "b"});
    EXPECT_EQ(drained.code, 0) << drained.output;
    ASSERT_TRUE(proxy->wait_until(2, false));
    remove("b");
    people->wait_for_commands(kCommands);
    cluster[2].kill();
  }

  void lose_c() {
    history.note("c dies for good");
    cluster[3].kill();
    ASSERT_TRUE(proxy->wait_until(3, false));
    people->wait_for_commands(kCommands);
    ASSERT_TRUE(tests::poll_until([&] { return tests::links_on(cluster[1]) == 3; }));
    const CommandResult removed = run_as_operator(cluster, {"peers", "remove", "c", "--force"});
    EXPECT_EQ(removed.code, 0) << removed.output;
    fs::remove_all(cluster[3].folder());
  }

  void restore_d() {
    const std::string config = cluster[4].config();
    const std::string file = (folder.path() / "backup").string();
    const CommandResult made = run_cli(cluster, {"backup", "--config", config, "--to", file});
    ASSERT_EQ(made.code, 0) << made.output;
    people->wait_for_commands(kCommands);
    history.note("d loses its disk");
    ASSERT_NO_FATAL_FAILURE(stop(4, 4));
    fs::remove_all(cluster[4].store());
    const CommandResult restored = run_cli(cluster, {"restore", file, "--config", config});
    ASSERT_EQ(restored.code, 0) << restored.output;
    history.note("d is restored");
    ASSERT_TRUE(cluster[4].start());
    ASSERT_NO_FATAL_FAILURE(wait_until_served_by(4, 4));
  }

  void stop(int peer, int place) {
    cluster[peer].signal(SIGTERM);
    ASSERT_TRUE(proxy->wait_until(place, false)) << "a draining peer looks ready";
    EXPECT_TRUE(cluster[peer].stop());
  }

  void restart_each(const std::vector<int>& peers) {
    int place = 0;
    for (const int peer : peers) {
      history.note(cluster[peer].name() + " is restarted");
      ASSERT_NO_FATAL_FAILURE(stop(peer, ++place));
      ASSERT_TRUE(cluster[peer].start());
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

  tests::FinalLists lists(const std::vector<int>& peers) {
    tests::FinalLists lists;
    for (const int peer : peers) {
      for (const std::string& room : people->rooms()) {
        const auto list = tests::list_of(cluster[peer].slack_port(), tests::kSigningSecret, room);
        EXPECT_TRUE(list) << peer << ": " << list.error().message;
        if (list) lists[peer][room] = *list;
      }
    }
    return lists;
  }

  tests::TemporaryFolder folder;
  // The long reply hold means that an acknowledged change is on every peer even on a busy machine,
  // so a peer may die permanently. The drain never times out; a second signal ends it.
  LocalCluster cluster =
      tests::create_cluster({.peers = kPlaces - 1,
                             .membership = LocalCluster::kInvited,
                             .settings = {{"reply_hold_ms", 2000}, {"drain_ms", 600'000}}});
  std::unique_ptr<Balancer> proxy;
  std::array<std::atomic<int>, kPlaces> at_place{1, 2, 3, 4, 5};
  History history;
  std::optional<People> people;  // Declared last, because it uses the members above.
};

TEST_F(Operate, NoCommandFailsOrIsLostWhilePeersJoinLeaveDieAndRestart) {
  history.note("e joins");
  ASSERT_NO_FATAL_FAILURE(join(5));
  ASSERT_NO_FATAL_FAILURE(wait_until_served_by(5, 5));
  ASSERT_NO_FATAL_FAILURE(drain_and_remove_b());
  ASSERT_NO_FATAL_FAILURE(replace_peer(2, "b-again"));
  ASSERT_NO_FATAL_FAILURE(lose_c());
  ASSERT_NO_FATAL_FAILURE(replace_peer(3, "c-again"));
  ASSERT_NO_FATAL_FAILURE(restore_d());
  const std::vector<int> peers = {1, 6, 7, 4, 5};  // By their places in the balancer.
  ASSERT_NO_FATAL_FAILURE(restart_each(peers));
  people->finish();

  EXPECT_THAT(failed(), IsEmpty());
  ASSERT_EQ(tests::settle(cluster), "");
  const auto broken = tests::find_violations(history.commands(), lists(peers));
  EXPECT_THAT(broken, IsEmpty());
  if (!HasFailure()) return;
  const std::string file = folder.keep() / "history";
  static_cast<void>(node::write_new_file(file, history.text({})));
  std::printf("everything said and done: %s\n", file.c_str());
}

}  // namespace
