#include "tests/node/replica/incident/team.h"

namespace tests::incident {
namespace {

TEST(IncidentLifecycle, TellsTheChannelAndKeepsOneSummaryCurrent) {
  Team team;
  team.configure("settings", R"({"announcements": "CNEWS"})");
  team.ir("declare Checkout is down sev 2 <@U2>");
  team.run();
  EXPECT_THAT(team.posts("notice"),
              ElementsAre(HasSubstr("<@U1> declared the incident “Checkout is down” as SEV2")));
  EXPECT_THAT(team.dms("U2"), ElementsAre(HasSubstr("<@U1> gave you the lead role in <#C1>")));
  EXPECT_THAT(team.boards(), ElementsAre(HasSubstr("SEV2 · Checkout is down")));
  team.ir("add write the postmortem", "U2", 1);
  team.ir("sev 1", "U2", 2);
  team.ir("resolve: rolled back", "U2", 1);
  team.run();
  EXPECT_THAT(team.posts("notice").back(), HasSubstr("resolved the incident with 1 follow-up"));
  EXPECT_THAT(team.boards(), ElementsAre(HasSubstr("*1 follow-up*")));
  EXPECT_THAT(
      team.posts("summary", "CNEWS"),
      ElementsAre(AllOf(HasSubstr("SEV1"), HasSubstr("Resolved after"), HasSubstr("rolled back"))));
}

TEST(IncidentLifecycle, CreatesOneChannelEvenIfTheResponseIsLostAndTheCommandRetried) {
  Team team;
  team.configure("playbooks/sev1", R"({"severities": ["SEV1"], "tasks": ["page the vendor"]})");
  team.loses_response = "conversations.create";
  const std::string body =
      team.slack.client().command(team.now(), "U1", "/ir declare --private DB is down sev 1 <@U2>");
  EXPECT_THAT(team.send(body, 0).body, HasSubstr("#inc-db-down-"));
  team.send(body, 1);
  team.run(20s);
  const slack::fake::SlackChannel& channel = team.slack.directory().at("CNEW1");
  EXPECT_TRUE(channel.is_private && channel.contains("U1") && channel.contains("U2"));
  EXPECT_THAT(team.boards("CNEW1"), ElementsAre(HasSubstr("page the vendor")));
  EXPECT_THAT(team.boards("CNEW2"), IsEmpty());
  EXPECT_THAT(team.boards(), IsEmpty());
  EXPECT_THAT(team.ir("done 1", "U2", 2, "CNEW1"), HasSubstr("You finished #1"));
}

TEST(IncidentLifecycle, KeepsANewPrivateIncidentApartFromTheChannelItWasDeclaredIn) {
  Team team;
  team.ir("declare Slow");
  EXPECT_THAT(team.press(team.ir("declare Breach"), "Declare in a new private channel"),
              HasSubstr("the private channel"));
  EXPECT_THAT(team.ir("undo"), HasSubstr("Undo it there"));
  EXPECT_THAT(team.ir("timeline") + team.exported("json"), Not(HasSubstr("Breach")));
  EXPECT_THAT(team.ir("status"), HasSubstr("Slow"));
  EXPECT_THAT(team.ir("undo", "U1", 0, "CNEW1"), HasSubstr("You withdrew the incident"));
}

TEST(IncidentLifecycle, CreatesNoChannelForAGuest) {
  Team team;
  team.ir("declare --new DB is down", "U4");
  team.run(10s);
  EXPECT_THAT(team.dms("U4"), ElementsAre(HasSubstr("user_is_restricted")));
  EXPECT_EQ(team.slack.calls("conversations.create"), 0U);
}

TEST(IncidentLifecycle, ReportsThatSlackRefusedToCreateTheChannel) {
  Team team;
  team.slack.refuse("conversations.create", "restricted_action");
  team.ir("declare --new DB is down");
  team.run(60s);
  EXPECT_THAT(team.dms("U1"), ElementsAre(HasSubstr("restricted_action")));
  EXPECT_EQ(team.slack.calls("conversations.create"), 1U);
}

TEST(IncidentLifecycle, RunsAPlaybookOnceOnBothSidesOfAPartition) {
  Team team;
  team.configure("playbooks/db", R"({"severities": ["1", "2"],
      "tasks": ["check the replicas", {"text": "page the DBA", "assignees": ["U3"]}]})");
  team.split_off(2);
  team.ir("sev 2", "U1", 0);
  team.ir("playbook db", "U2", 2);
  team.cluster.heal();
  team.run(20s);
  team.ir("sev 1");
  EXPECT_THAT(team.ir("playbook db"), HasSubstr("has already run"));
  EXPECT_THAT(team.ir("list all"), AllOf(HasSubstr("*2 tasks* of 2"), HasSubstr("<@U3>")));
}

TEST(IncidentLifecycle, AppliesPermissionsToEveryEntryPoint) {
  Team team;
  team.configure("settings", R"({"permissions": {"declare": ["U1"], "resolve": ["lead"]}})");
  for (const char* text : {"declare Down", "declare --new Down", "sev 1", "lead me"}) {
    EXPECT_THAT(team.ir(text, "U2"), HasSubstr("You don't have permission to declare")) << text;
  }
  team.ir("declare Down <@U3>");
  EXPECT_THAT(team.ir("status resolved", "U2"), HasSubstr("Please ask the incident's lead"));
  team.ir("update", "U2");
  EXPECT_THAT(team.submit("U2", {{"phase", "resolved"}}), HasSubstr("permission"));
  EXPECT_THAT(team.ir("resolve", "U3"), HasSubstr("You resolved the incident"));
  EXPECT_THAT(team.ir("reopen", "U2"), HasSubstr("permission"));
}

TEST(IncidentLifecycle, UsesConfiguredStatusesAndSeveritiesAndRefusesInvalidOnes) {
  Team team;
  team.configure("settings", R"({"severities": [{"name": "major", "label": "Major"}],
      "statuses": [{"name": "todo", "emoji": ":memo:"}, {"name": "blocked", "emoji": "🧱"},
                   {"name": "done", "emoji": "✅", "finished": true},
                   {"name": "canceled", "emoji": "🚫", "finished": true}]})");
  EXPECT_THAT(team.ir("wait for DNS !bl", "U1", 2), HasSubstr("🧱 *#1* wait for DNS · !blocked"));
  EXPECT_THAT(team.ir("sev major", "U1", 1), HasSubstr("as Major"));
  const auto refused = team.cluster.ask(0, {.listener = node::Listener::kAdmin,
                                            .method = "PUT",
                                            .target = "/config/incident/settings",
                                            .authorization = kOperator,
                                            .body = R"({"value": {"severities": []}})"});
  EXPECT_EQ(refused.status, 400);
  EXPECT_THAT(refused.body, HasSubstr("$.severities"));
  team.run();
  EXPECT_THAT(team.boards(), ElementsAre(HasSubstr("🧱")));
}

TEST(IncidentReminders, FireOnceSurviveRestartsAndCanBeSnoozed) {
  Team team;
  team.configure("settings", R"({"reminders":
      {"no_lead_minutes": 1, "overdue_update_minutes": 0, "stale_task_minutes": 0}})");
  team.ir("declare Down");
  team.run(20s);
  for (std::size_t peer = 0; peer < 3; ++peer) {
    team.cluster.crash(peer);
    team.cluster.start(peer);
  }
  team.run(60s);
  ASSERT_THAT(team.posts("reminder"), ElementsAre(HasSubstr("has no lead")));
  team.ir("snooze 3m");
  team.run(170s);
  EXPECT_EQ(team.posts("reminder").size(), 1U);
  team.run(20s);
  EXPECT_EQ(team.posts("reminder").size(), 2U);
  team.act(team.slack.client().press_in_channel(team.now(), "U2", "Take the lead"));
  team.run(70s);
  EXPECT_EQ(team.posts("reminder").size(), 2U);
  EXPECT_THAT(team.ir("status"), HasSubstr("Lead: <@U2>"));
}

TEST(IncidentReminders, FireOnceDuringAPartition) {
  Team team;
  team.configure("settings",
                 R"({"reminders": {"overdue_update_minutes": 3, "stale_task_minutes": 3}})");
  team.ir("declare Down me\ncheck the disks <@U2>");
  team.run();
  team.split_off(1);
  team.run(300s);
  team.cluster.heal();
  team.run(20s);
  EXPECT_THAT(team.posts("reminder"),
              ElementsAre(AllOf(HasSubstr("no status update"), HasSubstr("check the disks"))));
}

TEST(IncidentNotices, BecomeOneDigestAfterAnOutage) {
  Team team;
  team.ir("add one\ntwo\nthree");
  team.run();
  team.slack.refuse("chat.postMessage", "service_unavailable");
  for (const char* text : {"done 1", "done 2", "sev 1", "reopen 1"}) {
    team.ir(text);
    team.run(20s);
  }
  team.slack.refuse("chat.postMessage", "");
  team.run(70s);
  EXPECT_THAT(team.posts("notice"),
              ElementsAre(testing::ContainsRegex(
                  "Catching up.* 4 changes.*finished #1.*finished #2.*SEV1.*reopened #1")));
}

TEST(IncidentNotices, AreNotRepeatedIfTheResponseIsLost) {
  Team team;
  team.ir("add one");
  team.run();
  team.loses_response = "chat.postMessage";
  team.ir("1 <@U2>");
  team.run(50s);
  EXPECT_THAT(team.dms("U2"), ElementsAre(HasSubstr("<@U1> assigned you task #1 in <#C1>")));
  team.act(team.slack.client().press_in_dm(team.now(), "U2", "Done"));
  EXPECT_THAT(team.ir("list all"), HasSubstr("!done"));
  team.press(R"({"blocks":)" + team.last_ephemeral("U2") + '}', "Undo", "U2");
  EXPECT_THAT(team.ir("list all"), Not(HasSubstr("!done")));
}

TEST(IncidentCollisions, TellTheLoserOnceAfterAPartition) {
  for (const std::string choice : {"Use mine", "Keep"}) {
    Team team;
    team.ir("add one");
    team.split_off(2);
    team.ir("1 !red", "U1", 0);
    team.run(2s);
    team.ir("1 !green", "U2", 2);
    team.cluster.heal();
    team.run(40s);
    ASSERT_THAT(team.dms("U1"), ElementsAre(HasSubstr("you set !red; <@U2> set !green")));
    EXPECT_THAT(team.dms("U2"), IsEmpty());
    team.act(team.slack.client().press_in_dm(team.now(), "U1", choice), 1);
    EXPECT_THAT(team.ir("list"),
                AllOf(HasSubstr(choice == "Keep" ? "!green" : "!red"), Not(HasSubstr("2 values"))));
  }
}

TEST(IncidentCollisions, TellBothAuthorsOfChangesSecondsApart) {
  Team team;
  team.ir("declare Down");
  team.ir("sev 1", "U1");
  team.run(3s);
  const std::string reply = team.ir("sev 3", "U2", 1);
  EXPECT_THAT(reply, HasSubstr("The severity: you set SEV3; <@U1> set SEV1 3 s before"));
  team.run();
  EXPECT_THAT(team.dms("U1"), ElementsAre(AllOf(HasSubstr("Kept: SEV3"), HasSubstr("Use mine"))));
  team.press(reply, "Put back", "U2");
  EXPECT_THAT(team.ir("status"), HasSubstr("SEV1"));
}

}  // namespace
}  // namespace tests::incident
