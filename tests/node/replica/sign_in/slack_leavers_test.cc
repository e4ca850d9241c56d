// Someone who is marked as left can do nothing through Slack, although their account still works.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class LeaverInSlack : public testing::Test {
 protected:
  void cy_leaves(const std::string& at = "2026-01-01T00:00:00Z") {
    team.apply({{"people", {{"U3", {{"deactivated", at}}}}}});
    team.wait(1s);
  }

  Shop team;
};

TEST_F(LeaverInSlack, CannotSilenceAnAlert) {
  cy_leaves();
  EXPECT_THAT(team.ir("maintenance shop 7d", "U3", 1), HasSubstr("is deactivated"));
  team.trigger("Disk", "critical");
  team.wait(15s);
  for (const char* text : {"snooze 7d", "ack", "cancel page", "resolve", "status", "oncall"})
    EXPECT_THAT(team.ir(text, "U3", 2, team.only().channel), HasSubstr("is deactivated")) << text;
  team.wait(50s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST_F(LeaverInSlack, CannotUseButtonsFormsShortcutsMentionsOrReactions) {
  team.ir("declare Down");
  team.ir("add check the disks");
  auto& people = team.slack.people();
  const std::string ts = people.say(team.now(), "C1", "U2", "restart the proxy");
  team.ir("add", "U3");
  team.run(10s);
  cy_leaves();
  const std::string before = team.ir("timeline");

  team.submit("U3", {{"text", "from a form"}});
  team.run(2s);
  EXPECT_THAT(team.slack.messages("DU3"), SizeIs(1));
  people.say(team.now(), "C1", "U3", "<@UMUSTER> add from a mention");
  team.run(2s);
  EXPECT_THAT(team.last_ephemeral("U3"), HasSubstr("is deactivated"));
  people.say(team.now(), "DU3", "U3", "maintenance shop 7d");
  team.act(team.slack.client().press_in_channel(team.now(), "U3", "Done"));
  team.act(team.slack.client().message_shortcut(team.now(), "U3", "incident.add_task", "C1", ts));
  people.react(team.now(), "C1", "U3", ts, "ballot_box_with_check");
  people.pin(team.now(), "C1", "U3", ts);
  team.run(10s);
  EXPECT_EQ(team.ir("timeline"), before);
  EXPECT_THAT(team.read("/maintenance")["windows"], IsEmpty());
  EXPECT_THAT(team.home("U3"), Not(HasSubstr("Down")));
}

TEST_F(LeaverInSlack, IsRefusedOnlyWhileAway) {
  cy_leaves("2040-01-01T00:00:00Z");
  EXPECT_THAT(team.ir("add one", "U3"), Not(HasSubstr("deactivated")));
  cy_leaves();
  team.apply({{"people", {{"U3", {{"name", "Cy"}}}}}});
  EXPECT_THAT(team.ir("add two", "U3"), Not(HasSubstr("deactivated")));
}

TEST_F(LeaverInSlack, IsRefusedUnderAHandleAndAfterItsDeletion) {
  for (const char* entry : {R"({"slack": "U5", "deactivated": "2026-01-01T00:00:00Z"})", "null"}) {
    team.apply({{"people", {{"lee", json::parse(entry)}}}});
    team.wait(1s);
    EXPECT_THAT(team.ir("add one", "U5", 1), HasSubstr("is deactivated")) << entry;
  }
}

}  // namespace
}  // namespace tests::paging
