// Real peers converge once they are connected, whatever happened during a partition.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <thread>

#include "slack/base/markup/reply_phrases.h"
#include "tests/cluster/cluster.h"

namespace {

using std::chrono::seconds;
using testing::HasSubstr;
using testing::Not;
using tests::count_of;
using tests::list_on;
using tests::LocalCluster;
using tests::send_to;
using tests::settle;
using tests::start_listed;
using tests::UserCommand;

TEST(Converge, ACommandSentToOnePeerIsListedByTheOthers) {
  LocalCluster cluster = start_listed();
  for (int peer = 1; peer <= 3; ++peer) {
    send_to(cluster[peer], UserCommand{.text = "add seen from peer " + std::to_string(peer)});
  }
  ASSERT_EQ(settle(cluster), "");
  for (int peer = 1; peer <= 3; ++peer) {
    for (int from = 1; from <= 3; ++from) {
      EXPECT_THAT(list_on(cluster[peer]), HasSubstr("seen from peer " + std::to_string(from)));
    }
  }
}

// Returns the line of task 1 if it is the same on every peer, or else the difference.
std::string common_list(LocalCluster& cluster) {
  std::array<std::string, 3> lists;
  for (int peer = 1; peer <= 3; ++peer) {
    lists[static_cast<std::size_t>(peer - 1)] = list_on(cluster[peer]);
  }
  if (lists[0] == lists[1] && lists[1] == lists[2]) return lists[0];
  return "DIFFERENT:\n" + lists[0] + "\n" + lists[1] + "\n" + lists[2];
}

TEST(Converge, AConflictFromAPartitionShowsOnEveryPeerUntilItIsResolved) {
  LocalCluster cluster = start_listed();
  for (int number = 1; number <= 3; ++number) {
    send_to(cluster[1], UserCommand{.text = "add task " + std::to_string(number)});
  }
  ASSERT_EQ(settle(cluster), "");
  cluster.links().isolate(3);
  ASSERT_EQ(settle(cluster), "");
  EXPECT_THAT(send_to(cluster[1], UserCommand{.user = "bob", .text = "3 !red"}), HasSubstr("!red"));
  EXPECT_THAT(send_to(cluster[3], UserCommand{.user = "dana", .text = "3 !done"}),
              HasSubstr("!done"));
  EXPECT_THAT(list_on(cluster[2]), Not(HasSubstr("!done")));

  cluster.links().rejoin(3);
  ASSERT_EQ(settle(cluster), "");
  const std::string both = common_list(cluster);
  EXPECT_THAT(both, HasSubstr("#3 has 2 values"));
  EXPECT_THAT(both, HasSubstr("!red by @bob"));
  EXPECT_THAT(both, HasSubstr("!done by @dana"));

  send_to(cluster[2], UserCommand{.user = "lee", .text = "3 !green"});
  ASSERT_EQ(settle(cluster), "");
  const std::string one = common_list(cluster);
  EXPECT_THAT(one, HasSubstr("#3 task 3 · !green"));
  EXPECT_THAT(one, Not(HasSubstr("has 2 values")));
}

TEST(Converge, TasksAddedOnBothSidesOfAPartitionGetDistinctLabels) {
  LocalCluster cluster = start_listed();
  cluster.links().isolate(3);
  ASSERT_EQ(settle(cluster), "");
  EXPECT_THAT(send_to(cluster[1], UserCommand{.text = "add one side"}), HasSubstr("#1a"));
  EXPECT_THAT(send_to(cluster[3], UserCommand{.text = "add other side"}), HasSubstr("#1c"));
  cluster.links().rejoin(3);
  ASSERT_EQ(settle(cluster), "");
  const std::string list = common_list(cluster);
  EXPECT_THAT(list, HasSubstr("#1a one side"));
  EXPECT_THAT(list, HasSubstr("#1c other side"));
  const std::string hash = tests::hash_on(cluster[1]);
  EXPECT_THAT(send_to(cluster[2], UserCommand{.text = "1 !red"}),
              HasSubstr(slack::phrase::kNothingChanged));
  ASSERT_EQ(settle(cluster), "");
  EXPECT_EQ(tests::hash_on(cluster[1]), hash)
      << "a number that two tasks bear asks and changes nothing";
}

TEST(Converge, OneRequestSentToAllPeersAtOnceAddsOneTask) {
  LocalCluster cluster = start_listed();
  constexpr int kRounds = 20;
  for (int round = 1; round <= kRounds; ++round) {
    const UserCommand said{.text = "add round " + std::to_string(100 + round)};
    const node::HttpCall call = tests::sign_command(tests::slash(said));
    std::array<std::thread, 3> senders;
    for (int peer = 1; peer <= 3; ++peer) {
      const std::uint16_t port = cluster[peer].slack_port();
      senders[static_cast<std::size_t>(peer - 1)] = std::thread([port, &call] {
        node::HttpClient client("127.0.0.1", port, tests::kClusterPatience);
        const auto answer = client.call(call);
        EXPECT_TRUE(answer && answer->status == 200);
      });
    }
    for (std::thread& sender : senders) sender.join();
  }
  ASSERT_EQ(settle(cluster), "");
  const std::string list = common_list(cluster);
  for (int round = 1; round <= kRounds; ++round) {
    EXPECT_EQ(count_of(list, "round " + std::to_string(100 + round)), 1) << list;
  }
}

// A command that is retried, a later change by another user, and the expected result.
struct Retry {
  const char* name;
  const char* first;   // Sent by ann at T - 120 s, and retried at T - 60 s.
  const char* change;  // Sent by bob at T - 90 s.
  const char* stands;  // Expected in every peer's final list.
};

// At T - 150 s, task 1 is "target" and is assigned to lee.
constexpr std::array kRetries = {
    Retry{"Status", "1 !red", "1 !green", "#1 target · !green · @lee"},
    Retry{"Text", "1: first words", "1: second words", "#1 second words · !yellow · @lee"},
    Retry{"Assign", "1 @dana", "1 -@dana", "#1 target · !yellow · @lee\n"},
    Retry{"Unassign", "1 -@lee", "1 @lee", "#1 target · !yellow · @lee\n"},
    Retry{"Take", "take 1", "1 -@ann", "#1 target · !yellow · @lee\n"},
    Retry{"Drop", "drop 1", "1 @ann", "#1 target · !yellow · @ann, @lee"},
    Retry{"Done", "done 1", "reopen 1", "#1 target · !assigned"},
    Retry{"Cancel", "cancel 1", "1 !red", "#1 target · !red"},
    Retry{"Reopen", "reopen 1", "1 !done", "#1 target · !done"},
};

class RetryTest : public testing::TestWithParam<Retry> {
 protected:
  void SetUp() override {
    say(1, "lee", "add target @lee !yellow", 150);
    if (std::string_view(GetParam().name) == "Drop") say(1, "lee", "1 @ann", 149);
    if (std::string_view(GetParam().name) == "Reopen") say(1, "lee", "1 !canceled", 149);
    say(1, "lee", "add another", 148);  // So that the line of task 1 ends like any other.
    ASSERT_EQ(settle(nodes), "");
  }

  std::string say(int peer, const char* user, const std::string& text, int seconds_ago,
                  const std::string& trigger = {}) {
    const UserCommand said{.user = user, .text = text, .trigger = trigger};
    return send_to(nodes[peer], tests::sign_command(tests::slash(said), seconds(seconds_ago)));
  }

  // The peer that gets the retry is partitioned first, so it has not seen the original request.
  void retry_across_a_cut(int seconds_ago) {
    nodes.links().isolate(3);
    ASSERT_EQ(settle(nodes), "");
    say(1, "ann", GetParam().first, 120, "1.2.retried");
    ASSERT_EQ(settle(nodes), "");
    say(2, "bob", GetParam().change, 90);
    ASSERT_EQ(settle(nodes), "");
    ASSERT_THAT(list_on(nodes[1]), HasSubstr(GetParam().stands));
    say(3, "ann", GetParam().first, seconds_ago, "1.2.retried");
    nodes.links().rejoin(3);
    ASSERT_EQ(settle(nodes), "");
    EXPECT_THAT(common_list(nodes), HasSubstr(GetParam().stands));
  }

  LocalCluster nodes = start_listed();
};

TEST_P(RetryTest, ARetryOnAnotherPeerAMinuteLaterChangesNothing) {
  const std::string answer = say(1, "ann", GetParam().first, 120, "1.2.retried");
  ASSERT_THAT(answer, HasSubstr("#1 "));
  ASSERT_EQ(settle(nodes), "");
  say(2, "bob", GetParam().change, 90);
  ASSERT_EQ(settle(nodes), "");
  const std::string before = common_list(nodes);
  EXPECT_THAT(before, HasSubstr(GetParam().stands));
  const std::string hash = tests::hash_on(nodes[1]);
  EXPECT_EQ(say(3, "ann", GetParam().first, 60, "1.2.retried"), answer)
      << "a retry is answered as the request was";
  ASSERT_EQ(settle(nodes), "");
  EXPECT_EQ(common_list(nodes), before);
  EXPECT_EQ(tests::hash_on(nodes[1]), hash);
}

// A load balancer sends the same bytes again.
TEST_P(RetryTest, AnIdenticalRetryAcrossAPartitionKeepsTheLaterChange) { retry_across_a_cut(120); }

// Slack signs each retry with a new timestamp.
TEST_P(RetryTest, AReSignedRetryAcrossAPartitionKeepsTheLaterChange) { retry_across_a_cut(60); }

INSTANTIATE_TEST_SUITE_P(EveryVerb, RetryTest, testing::ValuesIn(kRetries),
                         [](const auto& info) { return std::string(info.param.name); });

TEST(Retry, ARetriedAddCreatesNoSecondTask) {
  LocalCluster cluster = start_listed();
  const auto say = [&](int peer, const char* user, const char* text, int ago, const char* trigger) {
    const UserCommand said{.user = user, .text = text, .trigger = trigger};
    return send_to(cluster[peer], tests::sign_command(tests::slash(said), seconds(ago)));
  };
  cluster.links().isolate(3);
  ASSERT_EQ(settle(cluster), "");
  say(1, "ann", "add retried task @ann !red", 120, "1.2.add");
  ASSERT_EQ(settle(cluster), "");
  say(2, "bob", "1 !green", 90, "1.2.change");
  say(3, "ann", "add retried task @ann !red", 60, "1.2.add");
  cluster.links().rejoin(3);
  ASSERT_EQ(settle(cluster), "");
  say(2, "ann", "add retried task @ann !red", 30, "1.2.add");
  ASSERT_EQ(settle(cluster), "");
  const std::string list = common_list(cluster);
  EXPECT_EQ(count_of(list, "retried task"), 1) << list;
  EXPECT_THAT(list, HasSubstr("retried task · !green · @ann"));
}

// Prints the latency and asserts nothing about it.
TEST(Visibility, PrintsHowSoonAChangeIsVisibleOnAllPeers) {
  LocalCluster cluster = start_listed();
  constexpr int kCommands = 500;
  std::vector<double> replied_ms;
  std::vector<double> visible_ms;
  const auto ms_since = [](auto start) {
    return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start)
        .count();
  };
  for (int number = 0; number < kCommands; ++number) {
    const std::string channel = "room-" + std::to_string(number / 10);
    const std::string text = "seen-" + std::to_string(1000 + number);
    const int peer = 1 + number % 3;
    const auto call =
        tests::sign_command(tests::slash({.text = "add " + text, .channel = channel}));
    const auto start = std::chrono::steady_clock::now();
    ASSERT_THAT(send_to(cluster[peer], call), HasSubstr(text));
    replied_ms.push_back(ms_since(start));
    for (int other = 1; other <= 3; ++other) {
      if (other == peer) continue;
      while (count_of(list_on(cluster[other], channel), text) == 0) {
        ASSERT_LT(ms_since(start), 60'000) << text << " never reached peer " << other;
      }
    }
    visible_ms.push_back(ms_since(start));
  }
  for (auto* figures : {&replied_ms, &visible_ms}) std::sort(figures->begin(), figures->end());
  std::printf(
      "visible on all peers over %d commands: p50 %.2f ms, max %.2f ms "
      "(the reply alone: p50 %.2f ms, max %.2f ms; both lists are asked after it)\n",
      kCommands, visible_ms[kCommands / 2], visible_ms.back(), replied_ms[kCommands / 2],
      replied_ms.back());
}

}  // namespace
