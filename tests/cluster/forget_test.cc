// `muster forget` on real peers, including one that is offline and one that is killed during the
// purge.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <thread>

#include "node/demo/prompt/people.h"
#include "tests/cluster/cluster.h"
#include "tests/support/places.h"

namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using tests::Cluster;
using tests::UserCommand;

struct Forget : testing::Test {
  void SetUp() override { ASSERT_EQ(cluster.problem(), ""); }

  std::string config_of(int peer) {
    return (cluster.peers().folder_of(peer) / "config.json").string();
  }

  // Uses a short timeout if the wait is expected to fail.
  std::string forget(int peer, const std::string& channel, const std::string& wait, int expected) {
    const char* timeout = expected == 0 ? "60s" : "500ms";
    return tests::run_muster({"forget", "--channel", channel, "--yes", "--config", config_of(peer),
                              "--wait", wait, "--timeout", timeout},
                             expected);
  }

  // Returns the channel in the form that `muster forget` takes.
  static std::string name_of(std::string_view channel) {
    const node::cli::SlashCommand command = tests::slash({.text = "list", .channel = "x"});
    return command.team_id + "/" + node::cli::channel_id_of(channel);
  }

  json status(int peer) {
    const auto text = cluster.peers().status_text(peer);
    return text ? json::parse(*text, nullptr, false) : json();
  }

  template <class Holds>
  static bool eventually(Holds holds) {
    const auto deadline = std::chrono::steady_clock::now() + Cluster::kPatience;
    while (!holds()) {
      if (std::chrono::steady_clock::now() > deadline) return false;
      std::this_thread::sleep_for(std::chrono::milliseconds(20));  // The polling interval.
    }
    return true;
  }

  Cluster cluster;
};

TEST_F(Forget, APeerThatWasOfflinePurgesTheChannelAndItsOwnWritesToIt) {
  for (int task = 0; task < 5; ++task) {
    const std::string text = "add secret number " + std::to_string(task);
    ASSERT_THAT(cluster.send(1 + task % 3, UserCommand{.text = text, .channel = "room"}),
                HasSubstr("secret"));
  }
  for (const char* text : {"declare secret title", "note secret note", "update: secret update"}) {
    ASSERT_THAT(cluster.send(1, UserCommand{.text = text, .channel = "room"}), HasSubstr("secret"));
  }
  ASSERT_THAT(cluster.send(1, UserCommand{.text = "add plain", .channel = "other"}),
              HasSubstr("plain"));
  ASSERT_EQ(cluster.settle(), "");
  cluster.isolate(3);
  ASSERT_THAT(cluster.send(3, UserCommand{.text = "add secret typed apart", .channel = "room"}),
              HasSubstr("secret typed apart"));
  EXPECT_THAT(forget(1, name_of("room"), "all", 3),
              AllOf(HasSubstr("Purged 5 tasks"), HasSubstr("not known to be durable on")));
  EXPECT_THAT(cluster.list(2, "room"), Not(HasSubstr("secret")));
  EXPECT_THAT(cluster.list(3, "room"), HasSubstr("secret")) << "it has not heard";

  cluster.peers().kill(3);  // Its data now exists only in its store.
  cluster.rejoin(3);
  ASSERT_TRUE(cluster.peers().start(3));
  ASSERT_EQ(cluster.settle(), "");
  // The channel's old tasks vanish at once. The owner checks for late writes once a minute.
  EXPECT_THAT(cluster.list(3, "room"), Not(HasSubstr("secret number")));
  EXPECT_THAT(forget(1, name_of("room"), "all", 0), HasSubstr("durable on"));
  for (int peer = 1; peer <= 3; ++peer) {
    EXPECT_TRUE(eventually([&] {
      const std::string shown =
          cluster.list(peer, "room") +
          cluster.send(peer, UserCommand{.text = "status", .channel = "room"}) +
          cluster.send(peer, UserCommand{.text = "timeline", .channel = "room"});
      return shown.find("secret") == std::string::npos;
    })) << peer;
    EXPECT_THAT(cluster.list(peer, "other"), HasSubstr("plain"));
    EXPECT_EQ(status(peer)["retention"]["forgotten"], 1) << peer;
  }
  ASSERT_EQ(cluster.settle(), "");
}

TEST_F(Forget, APeerKilledDuringALargePurgeShowsNoneOfItAfterARestart) {
  constexpr int kTasks = 300;
  for (int task = 0; task < kTasks; ++task) {
    const std::string text = "add secret number " + std::to_string(task);
    ASSERT_THAT(cluster.send(1, UserCommand{.text = text, .channel = "room"}), HasSubstr("secret"));
  }
  ASSERT_EQ(cluster.settle(), "");
  const auto records = status(1)["records"].get<int>();
  ASSERT_GE(records, 2 * kTasks);
  EXPECT_THAT(forget(1, name_of("room"), "local", 0), HasSubstr("Purged 300 tasks"));
  for (int round = 0; round < 3; ++round) {
    for (const int peer : {1, 2}) {
      cluster.peers().kill(peer);
      ASSERT_TRUE(cluster.peers().start(peer));
    }
  }
  ASSERT_EQ(cluster.settle(), "");
  for (int peer = 1; peer <= 3; ++peer) {
    EXPECT_THAT(cluster.list(peer, "room"), Not(HasSubstr("secret")));
    EXPECT_EQ(status(peer)["retention"]["forgotten"], 1) << peer;
  }
  ASSERT_THAT(cluster.send(2, UserCommand{.text = "add fresh", .channel = "room"}),
              HasSubstr("fresh"));
  ASSERT_EQ(cluster.settle(), "");
  EXPECT_THAT(cluster.list(3, "room"), HasSubstr("#301"));
}

}  // namespace
