#include "gossip/cluster/seed_schedule.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/support/seed.h"

namespace {

using gossip::SeedSchedule;

class SeedScheduleTest : public testing::Test {
 protected:
  // Advances to the next round and returns the pause before it.
  auto next_pause() {
    const crdt::Instant due = schedule.wake_at().value();
    EXPECT_FALSE(schedule.round_due(due - std::chrono::milliseconds(1), unreachable, rng));
    EXPECT_TRUE(schedule.round_due(due, unreachable, rng));
    return due - std::exchange(now, due);
  }
  bool look() { return schedule.round_due(now, unreachable, rng); }
  void back_off() {
    EXPECT_FALSE(look());
    for (int round = 0; round < 6; ++round) next_pause();
  }

  SeedSchedule schedule;
  crdt::Rng rng{tests::seed_of(1)};
  crdt::Instant now{std::chrono::seconds(1)};
  std::set<gossip::PublicKey> unreachable{gossip::PublicKey{{1}}, gossip::PublicKey{{2}}};
};

TEST_F(SeedScheduleTest, PausesDoubleUpToTheLimit) {
  EXPECT_FALSE(look());
  auto longest = SeedSchedule::kPauseMin;
  for (int round = 0; round < 20; ++round) {
    const auto pause = next_pause();
    EXPECT_GE(pause, longest / 2);
    EXPECT_LE(pause, longest);
    longest = std::min(2 * longest, SeedSchedule::kPauseMax);
  }
}

TEST_F(SeedScheduleTest, StopsWhenAllMembersAreReachable) {
  back_off();
  unreachable.clear();
  schedule.restart();
  now += std::chrono::hours(1);
  EXPECT_FALSE(look());
  EXPECT_FALSE(schedule.wake_at());
}

TEST_F(SeedScheduleTest, LosingAMemberRestartsTheBackoffAndFindingOneDoesNot) {
  back_off();
  unreachable.erase(gossip::PublicKey{{1}});
  EXPECT_FALSE(look());
  EXPECT_GE(next_pause(), SeedSchedule::kPauseMax / 2);
  unreachable.insert(gossip::PublicKey{{3}});
  EXPECT_FALSE(look());
  EXPECT_LE(next_pause(), SeedSchedule::kPauseMin);
}

TEST_F(SeedScheduleTest, FrequentRestartsDoNotPostponeARound) {
  back_off();
  const crdt::Instant deadline = now + SeedSchedule::kPauseMin;
  for (schedule.restart(); !look(); schedule.restart()) {
    now += std::chrono::milliseconds(100);
    ASSERT_LE(now, deadline);
  }
}

}  // namespace
