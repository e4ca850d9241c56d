// Follow-up events for histories with concurrent changes to one task.
#include "slack/features/webhooks/follow_ups.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace slack::webhooks {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class FollowUpMessages : public testing::Test {
 protected:
  FollowUpMessages() { handle(1, {{EventType::kTaskAdded, "t", "1"}}); }

  // Records a handling of the request that was made at `second`. It sorts after the earlier ones.
  void handle(std::uint64_t second, std::vector<Event> events) {
    const Activity activity{{second, second},
                            crdt::WallTime(std::chrono::seconds(second)),
                            "U1",
                            {100, records_.size()},
                            {},
                            std::move(events)};
    records_.push_back(activity_record("channel/T1/C1", activity).value);
  }

  static Event status(EventType type, const char* before, const char* after) {
    return {type, "t", "1", "", before, after};
  }

  [[nodiscard]] std::vector<std::string_view> types(crdt::WallTime since = {}) const {
    const History history = to_history(records_, Handlings::kAll);
    std::vector<std::string_view> types;
    for (const Message& message : follow_up_messages({}, history, StatusSet::standard(), since)) {
      types.push_back(message.type);
    }
    return types;
  }

  const Event resolve{EventType::kResolved, "", "", "", "investigating", "resolved"};
  const Event listed{EventType::kFollowUpCreated, "t", "1"};
  const Event finish = status(EventType::kTaskFinished, "assigned", "done");
  const Event green = status(EventType::kTaskStatusChanged, "assigned", "green");

 private:
  std::vector<crdt::Bytes> records_;
};

TEST_F(FollowUpMessages, IncludeATaskThatALaterConcurrentStatusKeptOpen) {
  handle(2, {finish});
  handle(3, {green});
  handle(4, {resolve});
  EXPECT_THAT(types(), ElementsAre(kFollowUpCreated));
}

TEST_F(FollowUpMessages, OmitATaskThatALaterConcurrentStatusKeptFinished) {
  handle(2, {finish});
  handle(3, {status(EventType::kTaskReopened, "done", "assigned")});
  handle(4, {status(EventType::kTaskStatusChanged, "done", "canceled")});
  handle(5, {resolve});
  EXPECT_THAT(types(), IsEmpty());
}

TEST_F(FollowUpMessages, IgnoreADelayedRequestThatLosesToALaterOne) {
  handle(2, {resolve, listed});
  handle(4, {green});
  handle(3, {finish});
  EXPECT_THAT(types(), ElementsAre(kFollowUpCreated));
}

TEST_F(FollowUpMessages, FollowAnEarlierRequestThatReplacedTheValue) {
  handle(2, {resolve, listed});
  handle(4, {green});
  handle(3, {status(EventType::kTaskFinished, "green", "done")});
  EXPECT_THAT(types(), ElementsAre(kFollowUpCreated, kFollowUpFinished));
}

TEST_F(FollowUpMessages, FollowASettledConflict) {
  handle(2, {resolve, listed});
  handle(3, {finish});
  const std::string path = FieldId{FieldKind::kStatus, "t"}.path();
  const Event settle{EventType::kConflictSettled, "t", "1", path, "green", "green"};
  handle(4, {settle});
  EXPECT_THAT(types(), ElementsAre(kFollowUpCreated, kFollowUpFinished, kFollowUpReopened));
  EXPECT_TRUE(concerns_follow_ups(settle));
}

TEST_F(FollowUpMessages, OmitATaskOfAnIncidentThatALaterConcurrentPhaseKeptOpen) {
  handle(2, {finish});
  handle(3, {resolve});
  handle(4, {{EventType::kPhaseChanged, "", "", "", "investigating", "monitoring"}});
  handle(5, {{EventType::kTaskAdded, "u", "2"}});
  EXPECT_THAT(types(), IsEmpty());
}

// The second peer may have announced the follow-up during a partition.
TEST_F(FollowUpMessages, FinishAFollowUpThatOnlyTheSecondHandlingListed) {
  handle(2, {finish});
  handle(3, {resolve});
  handle(3, {resolve, listed});
  EXPECT_THAT(types(), ElementsAre(kFollowUpCreated, kFollowUpFinished));
}

TEST_F(FollowUpMessages, ApplyARequestOnceIfTwoPeersHandledIt) {
  handle(2, {resolve, listed});
  handle(3, {green});
  handle(4, {status(EventType::kTaskFinished, "green", "done")});
  handle(5, {status(EventType::kTaskReopened, "done", "green")});
  handle(4, {status(EventType::kTaskFinished, "green", "done")});
  EXPECT_THAT(types(), ElementsAre(kFollowUpCreated, kFollowUpFinished, kFollowUpReopened));
}

TEST_F(FollowUpMessages, AnnounceAFollowUpFromBeforeTheSubscriptionOnlyWhenItIsReopened) {
  const crdt::WallTime since(std::chrono::seconds(3));
  handle(2, {resolve, listed});
  handle(4, {green});
  EXPECT_THAT(types(since), IsEmpty());
  handle(5, {status(EventType::kTaskFinished, "green", "done")});
  handle(6, {status(EventType::kTaskReopened, "done", "green")});
  EXPECT_THAT(types(since), ElementsAre(kFollowUpFinished, kFollowUpCreated));
}

TEST_F(FollowUpMessages, ApplyTheLastOfTwoChangesInOneRequest) {
  handle(2, {resolve, listed});
  handle(3, {green, status(EventType::kTaskFinished, "green", "done")});
  EXPECT_THAT(types(), ElementsAre(kFollowUpCreated, kFollowUpFinished));
}

}  // namespace
}  // namespace slack::webhooks
