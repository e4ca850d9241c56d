// `muster forget` on real peers, including one that is offline and one that is killed during the
// purge.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "node/demo/language/people.h"
#include "tests/cluster/cluster.h"
#include "tests/support/places.h"

namespace {

using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using tests::list_on;
using tests::LocalCluster;
using tests::send_to;
using tests::settle;
using tests::UserCommand;

struct Forget : testing::Test {
  // Uses a short timeout if the wait is expected to fail.
  std::string forget(int peer, const std::string& channel, const std::string& wait, int expected) {
    const char* timeout = expected == 0 ? "60s" : "500ms";
    return tests::run_muster({"forget", "--channel", channel, "--yes", "--config",
                              cluster[peer].config(), "--wait", wait, "--timeout", timeout},
                             expected);
  }

  // Returns the channel in the form that `muster forget` takes.
  static std::string name_of(std::string_view channel) {
    const node::cli::SlashCommand command = tests::slash({.text = "list", .channel = "x"});
    return command.team_id + "/" + node::cli::channel_id_of(channel);
  }

  json status(int peer) {
    const auto text = cluster[peer].status_text();
    return text ? json::parse(*text, nullptr, false) : json();
  }

  LocalCluster cluster = tests::start_listed();
};

TEST_F(Forget, APeerThatWasOfflinePurgesTheChannelAndItsOwnWritesToIt) {
  for (int task = 0; task < 5; ++task) {
    const std::string text = "add secret number " + std::to_string(task);
    ASSERT_THAT(send_to(cluster[1 + task % 3], UserCommand{.text = text, .channel = "room"}),
                HasSubstr("secret"));
  }
  for (const char* text : {"declare secret title", "note secret note", "update: secret update"}) {
    ASSERT_THAT(send_to(cluster[1], UserCommand{.text = text, .channel = "room"}),
                HasSubstr("secret"));
  }
  ASSERT_THAT(send_to(cluster[1], UserCommand{.text = "add plain", .channel = "other"}),
              HasSubstr("plain"));
  ASSERT_EQ(settle(cluster), "");
  cluster.links().isolate(3);
  ASSERT_THAT(send_to(cluster[3], UserCommand{.text = "add secret typed apart", .channel = "room"}),
              HasSubstr("secret typed apart"));
  EXPECT_THAT(forget(1, name_of("room"), "all", 3),
              AllOf(HasSubstr("Purged 5 tasks"), HasSubstr("not known to be durable on")));
  EXPECT_THAT(list_on(cluster[2], "room"), Not(HasSubstr("secret")));
  EXPECT_THAT(list_on(cluster[3], "room"), HasSubstr("secret")) << "it has not heard";

  cluster[3].kill();  // Its data now exists only in its store.
  cluster.links().rejoin(3);
  ASSERT_TRUE(cluster[3].start());
  ASSERT_EQ(settle(cluster), "");
  // The channel's old tasks vanish at once. The owner checks for late writes once a minute.
  EXPECT_THAT(list_on(cluster[3], "room"), Not(HasSubstr("secret number")));
  EXPECT_THAT(forget(1, name_of("room"), "all", 0), HasSubstr("durable on"));
  for (int peer = 1; peer <= 3; ++peer) {
    EXPECT_TRUE(tests::poll_until([&] {
      const std::string shown =
          list_on(cluster[peer], "room") +
          send_to(cluster[peer], UserCommand{.text = "status", .channel = "room"}) +
          send_to(cluster[peer], UserCommand{.text = "timeline", .channel = "room"});
      return !shown.contains("secret");
    })) << peer;
    EXPECT_THAT(list_on(cluster[peer], "other"), HasSubstr("plain"));
    EXPECT_EQ(status(peer)["retention"]["forgotten"], 1) << peer;
  }
  ASSERT_EQ(settle(cluster), "");
}

TEST_F(Forget, APeerKilledDuringALargePurgeShowsNoneOfItAfterARestart) {
  constexpr int kTasks = 300;
  for (int task = 0; task < kTasks; ++task) {
    const std::string text = "add secret number " + std::to_string(task);
    ASSERT_THAT(send_to(cluster[1], UserCommand{.text = text, .channel = "room"}),
                HasSubstr("secret"));
  }
  ASSERT_EQ(settle(cluster), "");
  const auto records = status(1)["records"].get<int>();
  ASSERT_GE(records, 2 * kTasks);
  EXPECT_THAT(forget(1, name_of("room"), "local", 0), HasSubstr("Purged 300 tasks"));
  for (int round = 0; round < 3; ++round) {
    for (const int peer : {1, 2}) {
      cluster[peer].kill();
      ASSERT_TRUE(cluster[peer].start());
    }
  }
  ASSERT_EQ(settle(cluster), "");
  for (int peer = 1; peer <= 3; ++peer) {
    EXPECT_THAT(list_on(cluster[peer], "room"), Not(HasSubstr("secret")));
    EXPECT_EQ(status(peer)["retention"]["forgotten"], 1) << peer;
  }
  ASSERT_THAT(send_to(cluster[2], UserCommand{.text = "add fresh", .channel = "room"}),
              HasSubstr("fresh"));
  ASSERT_EQ(settle(cluster), "");
  EXPECT_THAT(list_on(cluster[3], "room"), HasSubstr("#301"));
}

}  // namespace
