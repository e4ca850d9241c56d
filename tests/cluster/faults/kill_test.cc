// Every acknowledged command survives kill -9, exactly once.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cluster/faults/kill_load.h"

namespace {

using testing::IsEmpty;
using tests::KillLoad;
using tests::LocalCluster;
using tests::UserCommand;

TEST(Kill, FiftyKillsNeitherLoseNorDuplicateAnAcknowledgedCommand) {
  KillLoad load({.all_every = 0});
  ASSERT_EQ(load.run(), "");
  EXPECT_THAT(load.violations(), IsEmpty());
}

TEST(Kill, RestartingAllPeersKeepsAllData) {
  constexpr int kTasks = 10;
  const auto name = [](int number) { return "job-" + std::to_string(number); };
  LocalCluster cluster = tests::start_listed();
  for (int number = 0; number < kTasks; ++number) {
    tests::send_to(cluster[1 + number % 3], UserCommand{.text = "add " + name(number)});
  }
  ASSERT_EQ(tests::settle(cluster), "");
  const std::string hash = tests::hash_on(cluster[1]);
  for (int peer = 1; peer <= 3; ++peer) cluster[peer].kill();
  for (int peer = 1; peer <= 3; ++peer) {
    const auto started = cluster[peer].start();
    ASSERT_TRUE(started) << started.error().message;
  }
  ASSERT_EQ(tests::settle(cluster), "");
  for (int peer = 1; peer <= 3; ++peer) {
    EXPECT_EQ(tests::hash_on(cluster[peer]), hash);
    for (int number = 0; number < kTasks; ++number) {
      EXPECT_EQ(tests::count_of(tests::list_on(cluster[peer]), name(number)), 1);
    }
  }
}

}  // namespace
