// Whether `snooze` in an incident pauses its page or its reminders.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// A SEV1 has paged Ann (U1), and pages Bob after a minute. Cy (U3) is only in its channel.
struct SnoozeInAnIncident : testing::Test {
  SnoozeInAnIncident() {
    while (team.only().channel.empty()) team.wait(1s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  }

  std::string type(const std::string& text, const std::string& user) {
    std::string reply = team.ir(text, user, 0, team.only().channel);
    team.wait(1s);
    return reply;
  }

  std::string send_with_token(const std::string& text) {
    return team.write("POST", "/incidents/" + incident + "/commands", {{"text", text}})["reply"];
  }

  bool escalates() {
    team.wait(1min);
    return team.news() == std::vector<std::string>{"ntfy bob"};
  }

  Shop team;
  std::string incident = team.trigger("Disk", "critical").at("incident");
};

TEST_F(SnoozeInAnIncident, FromATokenPausesOnlyTheReminders) {
  EXPECT_THAT(send_with_token("snooze 1d"),
              AllOf(HasSubstr("the reminders"), HasSubstr("Paging goes on for checkout")));
  EXPECT_TRUE(escalates());
  team.say("Disk", "snooze 1d");
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
}

TEST_F(SnoozeInAnIncident, FromATokenPausesThePageOnlyAsSnoozePage) {
  const std::string path = "/incidents/" + incident + "/commands";
  EXPECT_EQ(team.call("POST", path, {{"text", "snooze the alert"}}).status, 422);
  ASSERT_TRUE(escalates());
  send_with_token("snooze page 1d");
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
}

TEST_F(SnoozeInAnIncident, FromSomeoneWhoWasNotPagedPausesThePageOnlyByName) {
  const std::string reply = type("snooze 1d", "U3");
  EXPECT_THAT(reply, HasSubstr("the reminders"));
  ASSERT_TRUE(escalates());
  team.act(team.slack.client().press(team.now(), "U3", reply, "Snooze page 24h for checkout",
                                     team.only().channel));
  team.wait(1s);
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
  type("undo", "U3");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST_F(SnoozeInAnIncident, ThatNamesTheRemindersLeavesOnesOwnPageRunning) {
  EXPECT_THAT(type("snooze reminders 24h", "U1"), HasSubstr("Still ringing for you: Disk"));
  EXPECT_EQ(team.call("POST", "/people/U1/commands", {{"text", "snooze reminders"}}).status, 422);
  EXPECT_TRUE(escalates());
}

TEST_F(SnoozeInAnIncident, IsNotEndedByOthersWhoResumeTheReminders) {
  type("snooze 1h", "U1");
  EXPECT_THAT(send_with_token("snooze off"), HasSubstr("The page stays snoozed"));
  type("snooze off", "U3");
  EXPECT_EQ(team.listed("Disk")["attention"], "muted");
  EXPECT_THAT(team.news(), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
