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
    tests::send_to(cluster[1], tests::UserCommand{.text = "add written before"});
    first_id = replica_id();
    ASSERT_NE(first_id, "");
  }

  std::string replica_id() {
    const auto status = cluster[1].status_text();
    return status ? nlohmann::json::parse(*status).at("replica").get<std::string>() : "";
  }

  void expect_new_epoch_and_both_tasks() {
    EXPECT_THAT(replica_id(), testing::AllOf(testing::Ne(first_id), testing::Ne("")));
    ASSERT_EQ(tests::settle(cluster), "");
    for (int peer = 1; peer <= 3; ++peer) {
      const std::string list = tests::list_on(cluster[peer]);
      EXPECT_EQ(tests::count_of(list, "written before"), 1) << list;
      EXPECT_EQ(tests::count_of(list, "written after"), 1) << list;
    }
  }

  tests::LocalCluster cluster = tests::start_listed();
  std::string first_id;
};

TEST_F(SnapshotSignals, APeerThatWasFrozenStartsANewEpoch) {
  const pid_t pid = cluster[1].pid();
  ASSERT_EQ(::kill(pid, SIGSTOP), 0);
  std::this_thread::sleep_for(std::chrono::seconds(4));  // Always detected, even on a busy machine.
  ASSERT_EQ(::kill(pid, SIGCONT), 0);
  EXPECT_THAT(tests::send_to(cluster[1], tests::UserCommand{.text = "add written after"}),
              testing::HasSubstr("written after"));
  expect_new_epoch_and_both_tasks();
}

TEST_F(SnapshotSignals, APeerWhoseClockFellBehindSlackStartsANewEpoch) {
  const auto command = tests::slash({.text = "add written after"});
  EXPECT_THAT(tests::send_to(cluster[1], tests::sign_command(command, std::chrono::seconds(-30))),
              testing::HasSubstr("written after"));
  expect_new_epoch_and_both_tasks();
}

}  // namespace
