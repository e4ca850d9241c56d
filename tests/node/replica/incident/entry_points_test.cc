#include "slack/base/markup/reply_phrases.h"
#include "tests/node/replica/incident/team.h"

namespace tests::incident {
namespace {

TEST(IncidentButtons, AnswerAQuestionOnceAndReplaceIt) {
  Team team;
  team.ir("add one\ntwo");
  const std::string question = team.ir("2 hosts are down");
  ASSERT_THAT(question, HasSubstr(slack::phrase::kNothingChanged));
  const auto first = team.slack.client().press(team.now(), "U1", question, "button:0");
  const auto second = team.slack.client().press_in_channel(team.now(), "U1", "button:0");
  team.act(first);
  team.act(second, 1);
  EXPECT_EQ(team.slack.ephemeral_messages("U1").size(), 1U);
  EXPECT_THAT(team.ir("list"), AllOf(HasSubstr("*3 tasks* of 3"), HasSubstr("2 hosts are down")));
}

TEST(IncidentButtons, UndoAndRedo) {
  Team team;
  const std::string added = team.ir("add oops");
  EXPECT_THAT(team.press(added, "Undo"), HasSubstr("You removed #1"));
  EXPECT_THAT(team.ir("list"), HasSubstr("No tasks yet"));
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Undo this"), 2);
  EXPECT_THAT(team.ir("list"), HasSubstr("oops"));
}

TEST(IncidentReports, AnswerEveryQuestion) {
  Team team;
  team.configure("playbooks/db", R"({"tasks": ["check the replicas"]})");
  team.ir("declare Down");
  for (int i = 0; i < 30; ++i) team.ir("add job " + std::to_string(i));
  const std::pair<const char*, const char*> answers[] = {
      {"", "Next page"},           {"timeline", "Older"},
      {"history 1", "added #1"},   {"1", "Remove"},
      {"playbooks", "Run db"},     {"settings", "May declare: anyone"},
      {"health", "3 of 3 peers"},  {"help", "declare"},
      {"help snooze", "reminders"}};
  for (const auto& [text, expected] : answers) EXPECT_THAT(team.ir(text), HasSubstr(expected));
  EXPECT_THAT(team.press(team.ir("list"), "Next page"), HasSubstr("job 29"));
}

TEST(IncidentMentions, RunOnceAndAreAnsweredInTheirThread) {
  Team team;
  const std::string parent = team.slack.people().say(team.now(), "C1", "U2", "lag is high");
  team.slack.people().say(team.now(), "C1", "U1", "<@UMUSTER> note it is the WAL", parent);
  for (std::string event : team.take_events()) {
    team.send(event, 0);
    team.send(event.replace(event.find("\"event_id\":\"") + 12, 0, "second"), 1);
  }
  team.run();
  const auto replies = team.slack.ephemeral_messages("U1");
  ASSERT_EQ(replies.size(), 1U);
  EXPECT_EQ(replies[0].thread_ts, parent);
  const std::string timeline = team.ir("timeline");
  EXPECT_THAT(timeline, HasSubstr("<@U1> noted “it is the WAL”"));
  EXPECT_EQ(timeline.find("WAL"), timeline.rfind("WAL"));
}

TEST(IncidentMentions, AreNoCommandsInTheMiddleOfASentenceOrWhenEdited) {
  Team team;
  team.slack.people().say(team.now(), "C1", "U1", "thanks <@UMUSTER>");
  const std::string ts = team.slack.people().say(team.now(), "C1", "U1", "<@UMUSTER> list");
  team.slack.people().edit(team.now(), "C1", ts, "<@UMUSTER> add one");
  team.slack.people().say(team.now(), "C1", "U2", "<@UMUSTER>: declare");
  team.run();
  EXPECT_THAT(team.ir("list"), HasSubstr("No tasks yet"));
  team.act(team.slack.client().press_in_channel(team.now(), "U2", "Open the form"));
  EXPECT_EQ(team.submit("U2", {{"title", "Down"}, {"severity", "1"}, {"lead", "U3"}}), "");
  EXPECT_THAT(team.ir("status"), AllOf(HasSubstr("SEV1 · Down"), HasSubstr("Lead: <@U3>")));
}

TEST(IncidentMentions, ThatAnEditAddsOrCorrectsAreOfferedAsAButton) {
  Team team;
  team.ir("declare Down");
  auto& people = team.slack.people();
  const std::string ts = people.say(team.now(), "C1", "U1", "page <@U2> help");
  people.edit(team.now(), "C1", ts, "<@UMUSTER> page <@U2> help");
  team.run();
  ASSERT_THAT(team.last_ephemeral("U1"), AllOf(HasSubstr("edit"), HasSubstr("page <@U2> help")));
  EXPECT_THAT(team.posts("page", "DU2"), IsEmpty());
  const auto press = team.slack.client().press_in_channel(team.now(), "U1", "Run it");
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Run it"), 1);
  team.act(press, 2);
  team.run();
  EXPECT_THAT(team.posts("page", "DU2"), ElementsAre(HasSubstr("help")));

  people.edit(team.now(), "C1", ts, "<@UMUSTER> resolve");
  team.run();
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Run it"));
  people.edit(team.now(), "C1", ts, "<@UMUSTER> Declare Down again");
  team.run();
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Run it"));
  EXPECT_THAT(team.ir("status"), HasSubstr("Down again"));
}

TEST(IncidentMentions, ThatHaveMadeAChangeIgnoreEdits) {
  Team team;
  const std::string ts = team.slack.people().say(team.now(), "C1", "U1", "<@UMUSTER> add one");
  team.run();
  team.slack.people().edit(team.now(), "C1", ts, "<@UMUSTER> add two");
  team.run();
  EXPECT_EQ(team.slack.ephemeral_messages("U1").size(), 1U);
  EXPECT_THAT(team.ir("list"), Not(HasSubstr("two")));
}

TEST(IncidentMentions, InTheMessagesTabAreOfferedAfterAnEditToo) {
  Team team;
  const std::string ts = team.slack.people().say(team.now(), "DU1", "U1", "ad call Bob");
  team.run();
  team.slack.people().edit(team.now(), "DU1", ts, "add call Bob");
  team.run();
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Run it", "DU1"));
  EXPECT_THAT(team.ir("list", "U1", 0, "DU1"), HasSubstr("call Bob"));
}

TEST(IncidentMentions, ThatAreQuotedRunOnlyByAButton) {
  for (const char* quoted :
       {"&gt; <@UMUSTER> resolve", "&gt;<@UMUSTER> resolve\nwho wrote that?",
        "`<@UMUSTER> resolve`", "&gt;&gt;&gt; hey <@UMUSTER> resolve", "```<@UMUSTER> resolve```",
        "~<@UMUSTER> resolve~", "\"<@UMUSTER> resolve\"", "“<@UMUSTER> resolve”?",
        "„<@UMUSTER> resolve“", "「<@UMUSTER> resolve」"}) {
    SCOPED_TRACE(quoted);
    Team team;
    team.ir("declare Down");
    team.slack.people().say(team.now(), "C1", "U1", quoted);
    team.run();
    EXPECT_THAT(team.ir("status"), Not(HasSubstr("Resolved")));
    team.act(team.slack.client().press_in_channel(team.now(), "U1", "Run it"));
    EXPECT_THAT(team.ir("status"), HasSubstr("Resolved"));
  }
}

TEST(IncidentMentions, BelowAQuotationRun) {
  Team team;
  team.ir("declare Down");
  team.slack.people().say(team.now(), "C1", "U1",
                          "&gt; <@UMUSTER> resolve\n<@UMUSTER> note not yet");
  team.run();
  EXPECT_THAT(team.ir("timeline"), HasSubstr("noted “not yet”"));
  EXPECT_THAT(team.ir("status"), Not(HasSubstr("Resolved")));
}

TEST(IncidentModals, AddAndEditATaskAndKeepItsLinks) {
  Team team;
  team.ir("add");
  EXPECT_EQ(team.submit("U1", {{"text", "a <!channel> b"}, {"people", "U2,U3"}, {"status", "red"}}),
            "");
  EXPECT_THAT(team.ir("list"), HasSubstr("a &lt;!channel&gt; b · !red · <@U2>, <@U3>"));
  team.ir("1: see <https://g.example/d|the graph> <!subteam^S1>");
  team.run();
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Edit"));
  EXPECT_EQ(team.submit("U1", {{"text", "now see the graph (https://g.example/d)"},
                               {"people", "U3"},
                               {"note", "Bob is off"}}),
            "");
  EXPECT_THAT(team.ir("1"),
              AllOf(HasSubstr("now see <https://g.example/d|the graph>"),
                    HasSubstr("!red · <!subteam^S1>, <@U3>"), HasSubstr("Bob is off")));
}

TEST(IncidentModals, OverwriteNothingThatTheyDidNotShow) {
  Team team;
  team.ir("add one");
  team.ir("edit 1");
  team.ir("1 !red <@U3>: theirs", "U2", 2);
  team.run(2s);
  EXPECT_EQ(team.submit("U1", {{"text", "mine"}, {"people", "U1"}}), "");
  EXPECT_THAT(team.slack.views().top("U1").dump(),
              AllOf(HasSubstr("<@U2> changed the text to “theirs”"), HasSubstr("Use mine")));
  EXPECT_THAT(team.ir("list"), HasSubstr("theirs · !red · <@U3>\""));
  EXPECT_EQ(team.submit("U1", {}), "");
  EXPECT_TRUE(team.slack.views().top("U1").is_null());
  EXPECT_THAT(team.ir("list"), HasSubstr("mine · !red · <@U1>, <@U3>"));
}

TEST(IncidentModals, UpdateTheIncidentAndDeclareFromAnywhere) {
  Team team;
  team.act(team.slack.client().global_shortcut(team.now(), "U1", "incident.declare"));
  EXPECT_THAT(team.submit("U1", {{"title", " "}, {"place", "new"}}), HasSubstr("title"));
  EXPECT_EQ(team.submit("U1", {{"title", "Down"}, {"place", "new"}}), "");
  team.run(10s);
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Update the incident", "CNEW1"));
  EXPECT_EQ(team.submit("U1", {{"phase", "monitoring"}, {"update", "the fix is out"}}), "");
  team.run();
  EXPECT_THAT(team.boards("CNEW1"),
              ElementsAre(AllOf(HasSubstr("Monitoring"), HasSubstr("the fix is out"))));
}

TEST(IncidentMessages, BecomeOneTaskByShortcutOrReaction) {
  Team team;
  team.ir("declare Down");
  auto& people = team.slack.people();
  const std::string first = people.say(team.now(), "C1", "U2", "restart the proxy <!here>");
  const std::string second = people.say(team.now(), "C1", "U2", "flush the cache");
  team.act(
      team.slack.client().message_shortcut(team.now(), "U1", "incident.add_task", "C1", first));
  for (const std::string& ts : {first, second}) {
    people.react(team.now(), "C1", "U1", ts, "ballot_box_with_check");
    people.react(team.now(), "C1", "U3", ts, "ballot_box_with_check");
  }
  team.run();
  people.react(team.now(), "C1", "U3", first, "raising_hand::skin-tone-3");
  people.react(team.now(), "C1", "U3", second, "white_check_mark");
  team.run();
  EXPECT_THAT(team.ir("list all"),
              testing::ContainsRegex("2 tasks.*restart the proxy @here .*archives/C1/p.*<@U3>.*"
                                     "flush the cache.*!done"));
}

TEST(IncidentMessages, JoinTheTimelineAndFollowEditsAndDeletions) {
  Team team({.own_events = true});
  team.ir("declare Down");
  team.run();
  auto& people = team.slack.people();
  const std::string pinned = people.say(team.now(), "C1", "U2", "lag is 40 s");
  const std::string reacted = people.say(team.now(), "C1", "U3", "the key is hunter2", pinned);
  const std::string chosen = people.say(team.now(), "C1", "U3", "deploy at 14:02");
  people.pin(team.now(), "C1", "U1", pinned);
  people.react(team.now(), "C1", "U1", reacted, "pushpin");
  team.act(team.slack.client().message_shortcut(team.now(), "U1", "incident.add_to_timeline", "C1",
                                                chosen));
  team.run();
  EXPECT_THAT(team.ir("timeline"),
              AllOf(testing::ContainsRegex("declared.*lag is 40 s.*hunter2.*14:02"),
                    Not(HasSubstr("No tasks yet"))));
  people.edit(team.now(), "C1", pinned, "lag is 400 s");
  people.erase(team.now(), "C1", reacted);
  team.run();
  EXPECT_THAT(team.ir("timeline"),
              AllOf(HasSubstr("“lag is 400 s” (edited)"), Not(HasSubstr("hunter2"))));
  EXPECT_EQ(team.stores_with("hunter2"), 0);
  people.unpin(team.now(), "C1", "U1", pinned);
  team.run();
  EXPECT_THAT(team.ir("timeline"), Not(HasSubstr("lag is")));
}

TEST(IncidentExport, HasNamesDurationsAndLinksAndKeepsTextAsText) {
  Team team;
  team.ir("declare Down | <b>now</b> sev 2 <@U2>");
  team.ir("add see <https://g.example/d|the graph> &lt;img src=x&gt; | *all* <@U3>\ntwo");
  team.run(120s);
  team.ir("done 1", "U3");
  team.ir("resolve", "U2");
  EXPECT_THAT(team.exported(),
              AllOf(HasSubstr("- **Lead:** User U2"),
                    HasSubstr("- **Duration:** 2 min (investigating 2 min)"),
                    HasSubstr("[the graph](https://g.example/d)"), HasSubstr("User U3 finished"),
                    HasSubstr("- [ ] Task 2: two (unassigned)"), Not(HasSubstr(" <img")),
                    Not(HasSubstr("Down |"))));
  const auto json = nlohmann::json::parse(team.exported("json"));
  EXPECT_EQ(json["incident"]["lead"]["name"], "User U2");
  EXPECT_EQ(json["tasks"][1]["follow_up"], true);
  EXPECT_EQ(json["events"].back()["type"], "followup.created");
  EXPECT_THAT(team.slack.messages("C1"),
              testing::Each(testing::Field(&slack::fake::ChannelMessage::files, IsEmpty())));
}

TEST(IncidentExport, ExplainsWhyItFailed) {
  Team team;
  team.ir("add one");
  team.slack.refuse("files.getUploadURLExternal", "file_uploads_disabled");
  EXPECT_EQ(team.exported(), "no file");
  EXPECT_THAT(team.last_ephemeral("U1"), HasSubstr("file_uploads_disabled"));
}

TEST(IncidentHome, ShowsOwnTasksWithWorkingButtons) {
  Team team;
  team.ir("declare Down\nfix dns me\ntheirs <@U2>");
  EXPECT_THAT(team.home("U1"),
              AllOf(HasSubstr("Down"), HasSubstr("fix dns"), Not(HasSubstr("theirs"))));
  team.act(team.slack.client().press_in_home(team.now(), "U1", "Edit"));
  EXPECT_EQ(team.submit("U1", {{"text", "edited"}}), "");
  EXPECT_THAT(team.slack.views().home("U1").dump(), HasSubstr("edited"));
  team.ir("1 !red", "U2");
  team.act(team.slack.client().press_in_home(team.now(), "U1", "Done"));
  team.act(team.slack.client().press_in_modal(team.now(), "U1", "Use mine"));
  EXPECT_THAT(team.slack.views().home("U1").dump(), HasSubstr("You have no open tasks"));
}

}  // namespace
}  // namespace tests::incident
