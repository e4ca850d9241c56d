#include "slack/base/text/form.h"
#include "tests/node/replica/incident/team.h"

namespace tests::incident {
namespace {

using slack::fake::kBotUserId;

// Sends a command as if from another installation, which the fake Slack does not know.
std::string type_as(Team& team, const std::string& tenant, const std::string& text) {
  static int trigger = 0;
  return team
      .send(tenant + "&channel_id=C1&user_id=U1&command=%2Fir&trigger_id=t" +
            std::to_string(++trigger) + '&' + slack::form_encode("text", text))
      .body;
}

TEST(IncidentChannels, MergeTheListsOfTwoWorkspacesOfOneOrganization) {
  Team team;
  // Without the organization, these store what release 0.1.0 stored.
  type_as(team, "team_id=T1", "add first");
  type_as(team, "team_id=T2", "add second");
  team.run(10s);
  ASSERT_EQ(team.boards().size(), 2U);
  type_as(team, "team_id=T1&enterprise_id=E1", "list");
  EXPECT_THAT(type_as(team, "team_id=T2&enterprise_id=E1", "add third"), HasSubstr("Added *#2*"));
  team.run(10s);
  EXPECT_THAT(team.boards(),
              ElementsAre(AllOf(HasSubstr("first"), HasSubstr("second"), HasSubstr("third"))));
  EXPECT_THAT(type_as(team, "team_id=T1&enterprise_id=E1", "timeline"), HasSubstr("second"));
  EXPECT_THAT(type_as(team, "team_id=T9&enterprise_id=E9", "list"), HasSubstr("No tasks yet"));
  EXPECT_THAT(type_as(team, "team_id=T8", "list"), HasSubstr("No tasks yet"));

  EXPECT_EQ(team.post("/forget", R"({"channel": "T2/C1"})").status, 200);
  team.run();
  EXPECT_THAT(type_as(team, "team_id=T1&enterprise_id=E1", "list all"), HasSubstr("No tasks yet"));
}

TEST(IncidentChannels, MergeWhatTwoWorkspacesBeganOnBothSidesOfAPartition) {
  Team team({.enterprise = "E1"});
  team.split_off(2);
  team.ir("add first", "U1", 0);
  team.slack.setup().other_team = "T2";
  team.ir("declare Down\nadd second", "U2", 2);
  team.run();
  team.cluster.heal();
  team.run(40s);
  EXPECT_THAT(team.boards(),
              ElementsAre(AllOf(HasSubstr("first"), HasSubstr("second"), HasSubstr("Down"))));
}

TEST(IncidentChannels, DoNotApplyARetryAgainAfterAMerge) {
  Team team;
  const std::string update =
      "team_id=T2&enterprise_id=E1&channel_id=C1&user_id=U1&command=%2Fir&trigger_id=once&text="
      "update%3A+first+news";
  team.split_off(2);
  type_as(team, "team_id=T1&enterprise_id=E1", "declare Down");
  team.run(5s);
  const std::string reply = team.send(update, 2).body;
  team.run();
  team.cluster.heal();
  team.run(40s);
  EXPECT_EQ(team.send(update).body, reply);
}

TEST(IncidentChannels, KeepTheirTasksWhenTheOrganizationInstallsTheApp) {
  Team team({.enterprise = "E1"});
  type_as(team, "team_id=T1", "add first");
  team.run();
  team.slack.setup().organization_install = true;
  EXPECT_THAT(team.ir("add second"), HasSubstr("Added *#2*"));
  team.slack.setup().other_team = "T2";
  EXPECT_THAT(team.ir("list"), HasSubstr("first"));
  team.run();
  EXPECT_THAT(team.boards(), ElementsAre(HasSubstr("second")));
  EXPECT_EQ(team.calls.back().installation, "E1");
}

TEST(IncidentChannels, FollowAChangeOfIdAlsoIfACommandComesBeforeTheEvent) {
  Team team;
  team.ir("add first");
  team.run();
  team.slack.people().change_channel_id(team.now(), "C1", "C2");
  team.ir("add second", "U1", 1, "C2");
  team.run(10s);
  EXPECT_THAT(team.ir("list", "U1", 2, "C2"), HasSubstr("*2 tasks* of 2"));
  EXPECT_THAT(team.boards("C2"), ElementsAre(AllOf(HasSubstr("first"), HasSubstr("second"))));
}

TEST(IncidentChannels, AreJoinedIfTheyArePublic) {
  Team team;
  team.slack.expel("C1");
  team.ir("add one");
  team.run();
  EXPECT_THAT(team.boards(), ElementsAre(HasSubstr("one")));
  EXPECT_THAT(team.dms("U1"), IsEmpty());
}

TEST(IncidentChannels, GetTheirBoardAsSoonAsTheAppIsInvited) {
  Team team;
  team.slack.directory().add({"C1", "secret", true, {"U1", "U2"}});
  team.ir("add one", "U2");
  team.run(200s);
  EXPECT_THAT(team.dms("U2"), ElementsAre(HasSubstr("I'm not a member")));
  team.slack.people().invite_bot(team.now(), "C1", "U2");
  team.run(2s);
  EXPECT_THAT(team.boards(), ElementsAre(HasSubstr("one")));
}

TEST(IncidentChannels, ThatAreDirectHaveNoBoardAndLeaveNoBacklog) {
  Team team;
  team.ir("add one\ndone 1", "U1", 0, "DU1");
  type_as(team, "team_id=T1&channel_name=mpdm-ann--bob-1", "add one\ndone 1");
  EXPECT_THAT(team.ir("sev 1", "U1", 0, "DU1"), HasSubstr("An incident needs a channel"));
  team.run();
  EXPECT_EQ(team.slack.calls("chat.postMessage"), 0U);
  const auto status = team.get("/status");
  EXPECT_EQ(status["boards"]["waiting"], 0);
  EXPECT_THAT(status.value("backlogs", nlohmann::json::object()), IsEmpty());
}

TEST(IncidentPrivacy, KeepsAPrivateChannelOutOfAnnouncementsHomeAndDms) {
  Team team;
  team.configure("settings", R"({"announcements": "CNEWS"})");
  team.slack.directory().add({"C1", "secret", true, {"U1", kBotUserId}});
  team.slack.directory().add({"C2", "open", false, {"U1", kBotUserId}});
  team.ir("declare Breach <@U2>\nrotate the keys <@U2>");
  team.ir("declare Slow", "U1", 0, "C2");
  team.run(10s);
  EXPECT_THAT(team.posts("summary", "CNEWS"), ElementsAre(HasSubstr("Slow")));
  EXPECT_THAT(team.dms("U2"), ElementsAre(AllOf(HasSubstr("task #1"), Not(HasSubstr("Breach")),
                                                Not(HasSubstr("rotate")))));
  EXPECT_THAT(team.home("U1"), AllOf(HasSubstr("Breach"), HasSubstr("Slow")));
  EXPECT_THAT(team.home("U2"),
              AllOf(HasSubstr("Slow"), Not(HasSubstr("Breach")), Not(HasSubstr("rotate"))));
  EXPECT_THAT(team.home("U4"), HasSubstr("No open incidents"));

  team.slack.people().convert_to_private(team.now(), "C2", "U1");
  team.run();
  EXPECT_THAT(team.posts("summary", "CNEWS"), IsEmpty());
  EXPECT_THAT(team.home("U2"), HasSubstr("No open incidents"));
}

TEST(IncidentPrivacy, DisablesTheButtonsOfSomeoneWhoHasLeftTheChannel) {
  Team team;
  team.ir("add one <@U2>");
  team.run();
  const auto report = [&](const char* type) {
    team.slack.events().push(team.now(), {{"type", type}, {"channel", "C1"}, {"user", "U2"}});
    team.run(1s);
    team.act(team.slack.client().press_in_dm(team.now(), "U2", "Done"));
    return team.last_ephemeral("U2");
  };
  EXPECT_THAT(report("member_left_channel"), HasSubstr("no longer in that channel"));
  EXPECT_THAT(report("member_joined_channel"), HasSubstr("You finished #1"));
}

TEST(IncidentChannels, ThatAreArchivedHaveNoOpenIncident) {
  Team team;
  team.configure("settings", R"({"announcements": "CNEWS"})");
  team.ir("declare Down");
  team.run();
  team.slack.events().push(team.now(), {{"type", "channel_archive"}, {"channel", "C1"}});
  EXPECT_THAT(team.home("U1"), HasSubstr("No open incidents"));
  EXPECT_THAT(team.posts("summary", "CNEWS"), ElementsAre(HasSubstr("Channel archived")));
  team.slack.events().push(team.now(), {{"type", "channel_unarchive"}, {"channel", "C1"}});
  EXPECT_THAT(team.home("U1"), HasSubstr("Down"));
}

TEST(IncidentPrivacy, AnnouncesNothingIfTheChannelsPrivacyIsUnknown) {
  Team team;
  team.configure("settings", R"({"announcements": "CNEWS"})");
  team.slack.refuse("conversations.info", "missing_scope");
  team.ir("declare Down");
  team.run(10s);
  EXPECT_THAT(team.posts("summary", "CNEWS"), IsEmpty());
  team.slack.refuse("conversations.info", "");
  team.run(70s);
  EXPECT_THAT(team.posts("summary", "CNEWS"), ElementsAre(HasSubstr("Down")));
}

TEST(IncidentPrivacy, ForgetRemovesEverythingThatUsersWrote) {
  Team team;
  team.ir("declare --new hunter2 sev 1");
  team.run(10s);
  const std::string ts = team.slack.people().say(team.now(), "CNEW1", "U1", "hunter2");
  team.slack.people().pin(team.now(), "CNEW1", "U1", ts);
  for (const char* text :
       {"add <https://x.example|hunter2>", "note hunter2", "update: hunter2", "role hunter2"}) {
    team.ir(text, "U1", 1, "CNEW1");
  }
  team.run();
  ASSERT_EQ(team.stores_with("hunter2"), 3);
  EXPECT_EQ(team.post("/forget", R"({"channel": "T1/CNEW1"})").status, 200);
  team.run(60s);
  EXPECT_EQ(team.stores_with("hunter2"), 0);
  EXPECT_THAT(team.ir("timeline", "U1", 2, "CNEW1"), HasSubstr("Nothing has been recorded"));
}

}  // namespace
}  // namespace tests::incident
