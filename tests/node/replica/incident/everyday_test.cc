#include "tests/node/replica/paging/pager.h"

namespace tests::incident {
namespace {

TEST(ApiCalls, ACallsLinkIsOnTheBoardAndInLaterPages) {
  paging::Pager team;
  team.ir("declare Down");
  EXPECT_THAT(team.ir("call the vendor"), HasSubstr("Added *#1*"));
  EXPECT_THAT(team.ir("call <https://meet.test/a?b=1&amp;c=2|Meet>"), HasSubstr("set the call"));
  team.ir("page <@U2>");
  team.wait(5s);
  EXPECT_THAT(team.boards().back(), HasSubstr("<https://meet.test/a?b=1&amp;c=2|Join the call>"));
  EXPECT_THAT(team.last("ntfy").call.body, HasSubstr("Call: https://meet.test/a?b=1&c=2"));
  const std::string path = "/incidents/T1/C1";
  EXPECT_EQ(team.read(path)["call_url"], "https://meet.test/a?b=1&c=2");
  for (const char* url : {"javascript:alert(1)", "https://a.test/> <!channel>", "https://"})
    EXPECT_EQ(team.call("PATCH", path, {{"call_url", url}}).status, 400) << url;
  team.ir("call meet.test/abc");
  EXPECT_EQ(team.read(path)["call_url"], "https://meet.test/abc");
  team.ir("call none");
  EXPECT_THAT(team.ir("status"), Not(HasSubstr("Join the call")));
  team.write("PATCH", path, {{"call_url", " https://other.test "}});
  EXPECT_THAT(team.ir("status"), HasSubstr("<https://other.test|Join the call>"));
}

TEST(IncidentQuestions, AboutWhatIsGoingOnGetTheSummary) {
  Team team;
  team.ir("declare Checkout is down");
  for (const std::string text : {"What's going on?", "what’s going on", "catch me up",
                                 "what is happening here?", "can someone catch me up please?"}) {
    EXPECT_THAT(team.ir(text), HasSubstr("Checkout is down")) << text;
    team.slack.people().say(team.now(), "C1", "U2", "<@UMUSTER> " + text);
    team.run(2s);
    EXPECT_THAT(team.last_ephemeral("U2"), HasSubstr("Checkout is down")) << text;
  }
  EXPECT_THAT(team.ir("catch up the replica"), HasSubstr("Added *#1*"));
}

TEST(IncidentQuestions, InADmAreAboutAllOfThePersonsChannels) {
  Team team;
  team.slack.directory().add({"C1", "open", false, {"U1", "U2", slack::fake::kBotUserId}});
  team.slack.directory().add({"C2", "secret", true, {"U1", slack::fake::kBotUserId}});
  team.ir("declare Checkout is down\nadd roll back <@U2>\nadd tell support <@U1>");
  team.ir("add rotate the keys <@U2>", "U1", 0, "C2");
  team.ir("add buy milk me", "U2", 0, "DU2");
  team.run();
  team.slack.people().say(team.now(), "DU2", "U2", "my tasks");
  team.run();
  EXPECT_THAT(team.last_ephemeral("U2"),
              AllOf(HasSubstr("roll back"), HasSubstr("buy milk"), Not(HasSubstr("support")),
                    Not(HasSubstr("rotate"))));
  team.slack.people().say(team.now(), "DU1", "U1", "what's going on?");
  team.run();
  EXPECT_THAT(team.last_ephemeral("U1"), HasSubstr("Checkout is down"));
}

TEST(IncidentAnnouncements, AnUpdateReachesTheirThread) {
  Team team;
  team.configure("settings", R"({"announcements": "CNEWS"})");
  team.ir("declare Down");
  team.run();
  team.ir("update: We are rolling back.");
  team.run();
  const auto messages = team.slack.messages("CNEWS");
  ASSERT_EQ(messages.size(), 2U);
  EXPECT_EQ(messages[1].thread_ts, messages[0].ts);
  EXPECT_THAT(messages[1].blocks, HasSubstr("We are rolling back."));
}

TEST(IncidentStatistics, UseTheHighestSeverityThatWasNoMistake) {
  api::ApiTeam team;
  for (const char* text : {"declare Down sev 3", "sev 1", "undo", "sev 2", "sev 4", "resolve"}) {
    team.ir(text);
    team.run(2s);
  }
  EXPECT_THAT(team.ir("stats"), AllOf(HasSubstr("SEV2"), Not(testing::ContainsRegex("SEV[134]"))));
  EXPECT_EQ(team.read("/insights")["weeks"].back()["severities"], nlohmann::json({{"2", 1}}));
}

TEST(IncidentCorrections, AskAboutADateThatIsAYearOff) {
  api::ApiTeam team;
  team.ir("declare Down");
  const auto start = [&] { return team.read("/incidents/T1/C1")["started_at"].get<std::string>(); };
  const std::string question = team.ir("started 2025-09-21 13:50 UTC");
  EXPECT_THAT(question, HasSubstr("365 days before"));
  EXPECT_THAT(team.ir("note at 2025-09-21 13:50 UTC: odd"), HasSubstr("365 days before"));
  EXPECT_THAT(start(), HasSubstr("2026"));
  team.press(question, "Use that time anyway");
  EXPECT_THAT(start(), HasSubstr("2025-09-21"));
  team.ir("started 2026-09-10 13:50 UTC");
  EXPECT_THAT(start(), HasSubstr("2026-09-10"));
}

TEST(IncidentWithdrawals, LeaveNothingOfTheirTitleInTheNextIncident) {
  api::ApiTeam team;
  const std::string declared = team.ir("declare hunter2 sev 1");
  team.ir("title: hunter2 again");
  team.ir("update: hunter2");
  EXPECT_THAT(team.press(declared, "Undo"), HasSubstr("withdrew the incident"));
  team.run(2s);
  team.ir("sev 3");
  team.ir("resolve");
  team.run();
  const std::string path = "/incidents/T1/C1";
  for (const std::string& text :
       {team.ir("status"), team.ir("timeline"), team.exported(), team.exported("json"),
        team.boards().back(), team.read(path).dump(), team.read(path + "/timeline").dump(),
        team.read("/incidents?q=hunter2").dump()}) {
    EXPECT_THAT(text, Not(HasSubstr("hunter2")));
  }
  EXPECT_THAT(team.ir("stats"), AllOf(HasSubstr("SEV3"), Not(HasSubstr("SEV1"))));
}

}  // namespace
}  // namespace tests::incident
