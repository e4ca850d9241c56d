// Gives a real peer the signals that it would see after a VM snapshot rollback.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <chrono>
#include <nlohmann/json.hpp>
#include <string>
#include <thread>

#include "tests/cluster/cluster.h"

namespace {

class SnapshotSignals : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_EQ(cluster.problem(), "");
    cluster.send(1, tests::UserCommand{.text = "add written before"});
    first_id = replica_id();
    ASSERT_NE(first_id, "");
  }

  std::string replica_id() {
    const auto status = cluster.peers().status_text(1);
    return status ? nlohmann::json::parse(*status).at("replica").get<std::string>() : "";
  }

  void expect_new_epoch_and_both_tasks() {
    EXPECT_THAT(replica_id(), testing::AllOf(testing::Ne(first_id), testing::Ne("")));
    ASSERT_EQ(cluster.settle(), "");
    for (int peer = 1; peer <= 3; ++peer) {
      const std::string list = cluster.list(peer);
      EXPECT_EQ(tests::count_of(list, "written before"), 1) << list;
      EXPECT_EQ(tests::count_of(list, "written after"), 1) << list;
    }
  }

  tests::Cluster cluster;
  std::string first_id;
};

TEST_F(SnapshotSignals, APeerThatWasFrozenStartsANewEpoch) {
  const pid_t pid = cluster.peers().pid_of(1);
  ASSERT_EQ(::kill(pid, SIGSTOP), 0);
  std::this_thread::sleep_for(std::chrono::seconds(4));  // Always detected, even on a busy machine.
  ASSERT_EQ(::kill(pid, SIGCONT), 0);
  EXPECT_THAT(cluster.send(1, tests::UserCommand{.text = "add written after"}),
              testing::HasSubstr("written after"));
  expect_new_epoch_and_both_tasks();
}

TEST_F(SnapshotSignals, APeerWhoseClockFellBehindSlackStartsANewEpoch) {
  const auto command = tests::slash({.text = "add written after"});
  EXPECT_THAT(cluster.send(1, cluster.sign(command, std::chrono::seconds(-30))),
              testing::HasSubstr("written after"));
  expect_new_epoch_and_both_tasks();
}

}  // namespace
