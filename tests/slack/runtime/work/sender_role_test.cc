// A change of the ring, such as a peer that returns to its head.
#include "slack/runtime/work/sender_role.h"

#include <gtest/gtest.h>

namespace slack::work {
namespace {

using namespace std::chrono_literals;

class RingChange : public testing::Test {
 protected:
  // Returns whether the peer at `index` may send a message that has waited for a minute.
  bool may_send_at(std::chrono::milliseconds time, std::size_t index) {
    role_.observe(crdt::Instant(1min + time), {index, 3, true}, 0, status_);
    return role_.may_send(crdt::Instant());
  }
  void write_status(std::uint64_t waiting) {
    status_.waiting = waiting;
    status_.written_at += 1s;
  }

 private:
  SenderRole role_{1s};
  DestinationStatus status_;
};

TEST_F(RingChange, ANewOwnerWaitsWhileThePreviousOneHasARequestUnderWay) {
  write_status(1);
  EXPECT_FALSE(may_send_at(0ms, 1));
  EXPECT_FALSE(may_send_at(100ms, 0));
  write_status(1);
  EXPECT_FALSE(may_send_at(900ms, 0));
  EXPECT_FALSE(may_send_at(1500ms, 0));
  EXPECT_TRUE(may_send_at(1600ms, 0));
}

TEST_F(RingChange, ANewOwnerOnlyPausesAfterAnIdleOne) {
  write_status(0);
  EXPECT_FALSE(may_send_at(0ms, 1));
  EXPECT_FALSE(may_send_at(100ms, 0));
  EXPECT_TRUE(may_send_at(100ms + SenderRole::kHandoverPause, 0));
}

TEST(SenderRole, TheSuccessorOfALostOwnerPausesOnlyBriefly) {
  const crdt::Instant lost(1min);
  SenderRole role(1s);
  role.observe(lost - 1s, {1, 3, true}, 0, {});
  role.observe(lost, {0, 2, true}, 0, {});
  EXPECT_FALSE(role.may_send(lost));
  role.observe(lost + SenderRole::kPauseAfterLoss, {0, 2, true}, 0, {});
  EXPECT_TRUE(role.may_send(lost));
}

TEST(SenderRole, APeerThatHasNotTriedSendsBetweenTheFailuresOfOthers) {
  const crdt::Instant queued(1min);
  SenderRole role(1s);
  DestinationStatus status;
  role.observe(queued, {4, 5, true}, 0, status);
  status.written_at += 1s;
  role.observe(queued + 2s, {4, 5, true}, 1, status);
  EXPECT_FALSE(role.may_send(queued, false));
  role.observe(queued + 4s, {4, 5, true}, 1, status);
  EXPECT_TRUE(role.may_send(queued, false));
  EXPECT_FALSE(role.may_send(queued, true));
}

TEST(SenderRole, APeerThatHasRecoveredSendsOutOfTurnWhileOthersFail) {
  const crdt::Instant due(1min);
  SenderRole role(1s);
  role.observe(due, {0, 5, false}, 0, {});
  role.failed();
  for (int second = 1; second <= 5; ++second)
    role.observe(due + second * 1s, {0, 5, false}, static_cast<std::uint64_t>(second), {});
  EXPECT_FALSE(role.has_waited_out_failures(due));
  role.succeeded();
  EXPECT_TRUE(role.has_waited_out_failures(due));
}

TEST(SenderRole, APeerOutsideTheRingDoesNotWaitForOthersThatKeepFailing) {
  const crdt::Instant queued(1min);
  for (const bool others_fail : {false, true}) {
    SenderRole role(1s);
    DestinationStatus status;
    for (auto time = 0s; time <= 5s; ++time) {
      status.written_at += 1min;
      if (others_fail) status.failed_at = status.written_at;
      role.observe(queued + time, {2, 2, true}, 0, status);
    }
    EXPECT_EQ(role.may_send(queued), others_fail);
  }
}

TEST_F(RingChange, ThePreviousOwnerGivesTheNewOneTime) {
  write_status(1);
  EXPECT_TRUE(may_send_at(0ms, 0));
  EXPECT_FALSE(may_send_at(10s, 1));
  EXPECT_TRUE(may_send_at(12s, 1));
}

}  // namespace
}  // namespace slack::work
