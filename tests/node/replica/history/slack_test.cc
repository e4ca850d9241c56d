// Slack's commands for a day on call.
#include "tests/node/replica/history/told.h"

namespace tests::paging {
namespace {

TEST(AnswersInSlack, AlertsAreListedExplainedAndClosed) {
  Shop team(kNamedPeople);
  EXPECT_THAT(team.ir("why"), HasSubstr("No alert that you may see has paged you"));
  team.trigger("Disk <!channel>");
  for (const char* text : {"alerts", "alerts list", "list alerts", "show firing alerts",
                           "alerts shop", "close all alerts"})
    EXPECT_THAT(team.ir(text), HasSubstr("Disk &lt;!channel&gt; (shop): escalating, paged Ann"))
        << text;
  EXPECT_THAT(team.ir("why was I paged?"),
              HasSubstr("You were named in the policy (step 1 of checkout)."));
  EXPECT_THAT(team.ir("alerts", "U4"), Not(HasSubstr("Disk")));
  const std::string id = team.listed("Disk <!channel>").at("id");
  EXPECT_THAT(team.ir("alerts note " + id.substr(0, 4) + " Seen"), HasSubstr("Added the note"));
  EXPECT_THAT(team.ir("alert " + id + " reassign <@U3|c.young>"), HasSubstr("Paging"));
  EXPECT_THAT(team.press(team.ir("alerts"), "Acknowledge"), HasSubstr("Acknowledged."));
  EXPECT_THAT(team.press(team.ir("alerts"), "Why"), HasSubstr("<@U1> acknowledged it."));
  EXPECT_THAT(team.press(team.ir("alerts"), "Close"), HasSubstr("Closed."));
  EXPECT_THAT(team.ir("alerts"), HasSubstr("No alert is firing"));
}

TEST(AnswersInSlack, MaintenanceHoldsAServiceUntilItIsEnded) {
  Shop team;
  for (const char* text : {"maintenance shop", "maintenance shpo 1h", "maintenance 1h",
                           "maintenance shop off", "maintenance shop 1h?"})
    EXPECT_THAT(team.ir(text), HasSubstr("neither started nor ended")) << text;
  EXPECT_THAT(team.ir("maintenance shop 1h", "U4"), Not(HasSubstr("holds the pages")));
  EXPECT_THAT(team.ir("start maintenance on shop for 1h"),
              HasSubstr("holds the pages of all alerts of shop"));
  team.trigger("Disk");
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.press(team.ir("maintenance shop 2h"), "End it"), HasSubstr("windows remain"));
  EXPECT_THAT(team.ir("maintenance end shop"),
              AllOf(HasSubstr("has ended"), Not(HasSubstr("remain"))));
  team.wait(2s);
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("Maintenance has ended."));
  EXPECT_THAT(team.read("//audit").dump(), HasSubstr("maintenance.start"));
  EXPECT_THAT(team.read("//audit").dump(), HasSubstr("maintenance.end"));
}

TEST(AnswersInSlack, TheLimitsOfTheApiApply) {
  Shop team;
  for (int i = 0; i < 12; ++i) team.trigger("Disk " + std::to_string(i));
  for (const char* text : {"alerts", "alerts shop"})
    EXPECT_THAT(team.ir(text), HasSubstr("2 more alerts")) << text;
  const std::string note = "alert " + team.listed("Disk 1").at("id").get<std::string>() + " note ";
  EXPECT_THAT(team.ir(note + std::string(496, 'x')), HasSubstr("1 to 500 characters"));
  EXPECT_THAT(team.ir(note + "Seen", "U4"), HasSubstr("you may not see it"));
  EXPECT_THAT(team.ir("maintenance shop 8d"), HasSubstr("from 1s to 7d"));
  for (const char* text : {"shifts", "maintenance", "maintenance end shop"})
    EXPECT_THAT(team.ir(text, "U4"), HasSubstr("only for members")) << text;
}

TEST(AnswersInSlack, ATeamIsPagedAndUnpagedAndATaskSaysThatItIsOne) {
  Shop team(R"({"teams": {"ops": {"members": ["U1", "U2"]}}, "services": {"shop": {"team": "ops"}},
                "schedules": {"days": {"layers": [
                  {"start": "2020-01-01", "period": "1 week", "participants": ["U3"]}]}}})");
  EXPECT_THAT(team.ir("my shifts", "U3"), HasSubstr("On call for days from"));
  team.ir("page team ops: refunds fail", "U3");
  team.wait(2s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.ir("unpage", "U3"), HasSubstr("canceled"));
  team.trigger("Disk");
  team.ir("unpage");
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
  EXPECT_THAT(team.ir("restart the database"),
              AllOf(HasSubstr("not a command, so I added it as a task"), HasSubstr("Undo")));
  EXPECT_THAT(team.ir("add restart the cache"), Not(HasSubstr("not a command")));
}

TEST(AnswersInSlack, ANoticeThatIsOffIsNotSentThereEither) {
  Shop team;
  team.write("PATCH", "/people/U2/notices", {{"task", false}});
  team.ir("add Roll back <@U2> <@U3>");
  team.wait(10s);
  EXPECT_THAT(team.dms("U3"), SizeIs(1));
  EXPECT_THAT(team.dms("U2"), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
