// Incidents that follow one another in one channel.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/replica/api/client.h"

namespace tests::incident {
namespace {

struct NextIncident : testing::Test {
  NextIncident() {
    team.ir("declare Checkout is down sev 1");
    team.ir("add write the report <@U2>\nadd fix the alarm");
    team.run(60s);
    team.ir("resolve");
    team.run();
  }

  nlohmann::json first() { return team.read("/incidents/T1/C1"); }
  nlohmann::json second(std::size_t peer = 0) {
    return team.read("/incidents/T1/C1~2", {.peer = peer});
  }
  std::string board_ts(const std::string& title) {
    for (const auto& message : team.slack.messages("C1")) {
      const bool is_board = message.blocks.contains("Add a task");
      if (is_board && message.blocks.contains(title)) return message.ts;
    }
    return "none";
  }
  void press_on_board(const std::string& title, const std::string& label, std::size_t peer = 0) {
    team.act(team.slack.client().press_in_channel(team.now(), "U1", label, "C1", board_ts(title)),
             peer);
  }

  api::ApiTeam team;
};

TEST_F(NextIncident, HasItsOwnRecordAndLeavesTheFirstAsItWas) {
  const nlohmann::json before = first();
  EXPECT_THAT(team.ir("declare Search is slow sev 3", "U2", 1), HasSubstr("You declared"));
  EXPECT_THAT(team.ir("add add a replica", "U2", 2), HasSubstr("#1"));
  team.run(120s);
  EXPECT_THAT(team.ir("declare Another"), HasSubstr("already has an incident: Search is slow"));
  team.ir("resolve");
  team.run();
  for (const char* key : {"id", "title", "severity", "started_at", "resolved_at", "tasks"}) {
    EXPECT_EQ(first()[key], before[key]) << key;
    EXPECT_NE(second()[key], before[key]) << key;
  }
  EXPECT_EQ(second()["channel"]["id"], "C1");
  EXPECT_THAT(team.titles(), ElementsAre("Search is slow", "Checkout is down"));
  EXPECT_THAT(team.exported(), AllOf(HasSubstr("# Search is slow"), Not(HasSubstr("report"))));
  EXPECT_THAT(team.ir("stats"), AllOf(HasSubstr("2 resolved"), HasSubstr("Open follow-ups: 3")));
  std::vector<std::string> pinned;
  for (const auto& message : team.slack.messages("C1")) {
    if (message.pinned) pinned.push_back(message.ts);
  }
  EXPECT_THAT(pinned, ElementsAre(board_ts("Search is slow")));
  team.ir("declare Mail is late");
  EXPECT_EQ(team.read("/incidents/T1/C1~3")["title"], "Mail is late");
}

TEST_F(NextIncident, ListsFollowUpsWithTheirDueDates) {
  team.write("PATCH", "/incidents/T1/C1/tasks/1", {{"due", "2020-01-31"}});
  team.write("PATCH", "/incidents/T1/C1/tasks/2", {{"due", "2040-01-31"}});
  EXPECT_THAT(team.ir("follow-ups"), AllOf(HasSubstr("*was due on Fri 31 Jan 2020*"),
                                           HasSubstr("· due on Tue 31 Jan 2040")));
}

TEST_F(NextIncident, KeepsTheFollowUpsOfTheFirstWithinReach) {
  EXPECT_THAT(team.ir("previous"), HasSubstr("no earlier incident"));
  team.ir("declare Search is slow\nadd add a replica\nadd warm the cache");
  team.run();
  EXPECT_THAT(team.home("U2"), HasSubstr("write the report"));
  EXPECT_THAT(team.press(team.ir("status"), "Previous incident"), HasSubstr("2 follow-ups"));
  const std::string follow_ups = team.ir("follow-ups");
  EXPECT_THAT(follow_ups, AllOf(HasSubstr("fix the alarm"), Not(HasSubstr("replica"))));
  team.press(follow_ups, "Done");
  EXPECT_THAT(team.ir("previous done 2"), HasSubstr("“Checkout is down” is resolved"));
  EXPECT_EQ(first()["open_tasks"], 0);
  EXPECT_EQ(second()["open_tasks"], 2);
  team.ir("previous export");
  team.run(10s);
  EXPECT_THAT(team.slack.direct_messages("U1").back().files.at(0).bytes, HasSubstr("# Checkout"));
}

TEST_F(NextIncident, UndoFindsTheLatestChangeInAnyIncident) {
  team.ir("declare Search is slow");
  team.run();
  team.ir("previous done 1");
  team.run();
  const std::string undo = team.slack.client().command(team.now(), "U1", "/ir undo");
  EXPECT_THAT(team.send(undo).body, HasSubstr("earlier incident*, “Checkout is down”"));
  team.run();
  team.act(undo, 1);
  EXPECT_EQ(first()["open_tasks"], 2);
  EXPECT_EQ(second()["state"], "open");
  EXPECT_THAT(team.posts("notice").back(), HasSubstr("earlier incident*, “Checkout is down”"));
  EXPECT_THAT(team.ir("previous reopen"), HasSubstr("Commands go to the current incident"));
  EXPECT_THAT(team.ir("follow-ups"), HasSubstr("fix the alarm"));
}

TEST_F(NextIncident, GetsNoRetryOfAnEarlierRequestAfterItsDeclarationIsUndone) {
  const std::string add = team.slack.client().command(team.now(), "U1", "/ir add call the vendor");
  team.act(add);
  team.run(5s);
  team.ir("declare Search is slow");
  team.ir("add add a replica", "U2");
  team.run();
  team.ir("undo");
  team.run();
  ASSERT_THAT(team.ir("list"), AllOf(HasSubstr("add a replica"), Not(HasSubstr("vendor"))));
  team.act(add);
  team.run();
  EXPECT_THAT(team.ir("list"), Not(HasSubstr("vendor")));
}

TEST_F(NextIncident, APurgeHasToSayWhichIncident) {
  team.ir("declare Search is slow\nadd add a replica\nresolve");
  team.run();
  team.ir("declare Mail is late\nadd flush the queue");
  team.run();
  const auto purge = [&](const std::string& name) {
    const node::HttpReply reply = team.post("/forget", nlohmann::json{{"channel", name}}.dump());
    team.run();
    return reply;
  };
  EXPECT_EQ(purge("T1/C1").status, 409);
  for (const char* name : {"T1/C1~", "T1/C1~0", "T1/C1~x"}) EXPECT_EQ(purge(name).status, 400);
  EXPECT_EQ(purge("T1/C1~1").status, 200);
  EXPECT_THAT(team.titles(), ElementsAre("Mail is late", "Search is slow"));
  team.ir("add one more");
  team.ir("previous add and another");
  team.run();
  EXPECT_THAT(purge("T1/C1~2").body, HasSubstr(R"("tasks":2)"));
  EXPECT_THAT(team.titles(), ElementsAre("Mail is late"));
  EXPECT_EQ(purge("T1/C1~all").status, 200);
  EXPECT_THAT(team.titles(), IsEmpty());
}

TEST_F(NextIncident, CannotBeDeclaredByAButtonThatOutlivedItsUsersMembership) {
  team.slack.people().set_member(team.now(), "C1", "U2", true);
  team.slack.people().set_member(team.now(), "C1", "U2", false);
  team.run();
  const nlohmann::json button = {{"type", "button"},
                                 {"action_id", "0"},
                                 {"text", {{"type", "plain_text"}, {"text", "Declare"}}},
                                 {"value", R"({"run":"declare Leak","in":"C1"})"}};
  const nlohmann::json message = {{"text", "x"},
                                  {"blocks", {{{"type", "actions"}, {"elements", {button}}}}}};
  EXPECT_THAT(team.press(message.dump(), "Declare", "U2"), HasSubstr("no longer in that channel"));
  EXPECT_EQ(team.titles().size(), 1);
}

TEST_F(NextIncident, EachButtonAndFormActsOnTheIncidentThatShowedIt) {
  team.ir("declare Search is slow\nadd add a replica");
  team.run();
  press_on_board("Checkout is down", "Done");
  press_on_board("Search is slow", "Take");
  press_on_board("Checkout is down", "Add a task");
  EXPECT_EQ(team.submit("U1", {{"text", "call the vendor"}}), "");
  EXPECT_EQ(first()["tasks"].size(), 3);
  EXPECT_EQ(first()["open_tasks"], 2);
  EXPECT_EQ(second()["tasks"][0]["assignees"][0]["id"], "U1");
  const std::string reply = team.ir("sev 2");
  team.ir("resolve");
  team.ir("declare Mail is late sev 2");
  team.press(reply, "Undo");
  EXPECT_TRUE(second()["severity"].is_null());
  EXPECT_EQ(team.read("/incidents/T1/C1~3")["severity"]["name"], "2");
}

TEST_F(NextIncident, IsOneIncidentAcrossAPartition) {
  team.split_off(2);
  team.ir("declare Search is slow\nadd add a replica", "U1", 0);
  team.run();
  press_on_board("Search is slow", "Done", 2);
  team.run();
  EXPECT_THAT(team.last_ephemeral("U1"), HasSubstr("not received the incident"));
  team.ir("declare Search times out\nadd warm the cache", "U2", 2);
  team.cluster.heal();
  team.run(60s);
  EXPECT_EQ(team.titles().size(), 2);
  EXPECT_EQ(second(2)["open_tasks"], 2);
  EXPECT_EQ(second(2)["conflicts"][0]["field"], "i/title");
  EXPECT_EQ(first()["open_tasks"], 2);
  EXPECT_EQ(team.boards().size(), 2);
}

TEST_F(NextIncident, IsNotChangedByARequestFromBeforeItBegan) {
  team.ir("reopen");
  const std::string resolve = team.slack.client().command(team.now(), "U1", "/ir resolve");
  team.act(resolve);
  team.ir("declare Search is slow");
  team.run();
  team.act(resolve, 1);
  EXPECT_EQ(second()["state"], "open");
}

TEST_F(NextIncident, CanBeWithdrawnAndDeclaredFromAForm) {
  team.ir("declare Search is slow");
  const std::string undo = team.slack.client().command(team.now(), "U1", "/ir undo");
  team.act(undo);
  team.act(undo, 1);
  EXPECT_EQ(first()["state"], "resolved");
  EXPECT_THAT(team.ir("status"), HasSubstr("Checkout is down"));
  const std::string reply = team.ir("add restart the index");
  EXPECT_THAT(reply, HasSubstr("is resolved, so new tasks are follow-ups"));
  team.press(reply, "Declare the next incident");
  EXPECT_EQ(team.submit("U1", {{"title", "Search is down"}}), "");
  EXPECT_EQ(second()["title"], "Search is down");
  EXPECT_EQ(second()["tasks"].size(), 0);
}

TEST_F(NextIncident, EventsOfTheChannelReachTheEarlierIncident) {
  const std::string ts = team.slack.people().say(team.now(), "C1", "U2", "the password is hunter2");
  team.slack.people().pin(team.now(), "C1", "U2", ts);
  team.run();
  team.ir("declare Search is slow");
  team.run(120s);
  ASSERT_THAT(team.ir("previous timeline"), HasSubstr("hunter2"));
  team.slack.people().erase(team.now(), "C1", ts);
  const api::Via bob{team.sign_in_from_slack("U2")};
  team.slack.directory().at("C1").has_everyone = false;
  team.slack.directory().at("C1").members.insert({"U1", "U2"});
  team.slack.people().convert_to_private(team.now(), "C1", "U1");
  team.run();
  EXPECT_THAT(team.ir("previous timeline"), Not(HasSubstr("hunter2")));
  EXPECT_EQ(first()["private"], true);
  team.ir("previous unassign 1 <@U2>");
  team.slack.people().set_member(team.now(), "C1", "U2", false);
  team.run();
  EXPECT_EQ(team.call("GET", "/incidents/T1/C1", {}, bob).status, 404);
  team.slack.people().change_channel_id(team.now(), "C1", "C9");
  team.run();
  EXPECT_THAT(team.ir("status", "U1", 0, "C9"), HasSubstr("Search is slow"));
  EXPECT_EQ(first()["channel"]["id"], "C9");
}

TEST(NextIncidentInANewChannel, FollowsTheOneThatMadeTheChannel) {
  api::ApiTeam team;
  const std::string path = team.declare({{"title", "Checkout is down"}});
  team.run();
  const std::string channel = team.read(path)["channel"]["id"];
  team.slack.people().set_member(team.now(), channel, "U1", true);
  team.ir("resolve", "U1", 0, channel);
  team.ir("declare Checkout is down again", "U1", 0, channel);
  team.run();
  EXPECT_EQ(team.read(path + "~2")["channel"]["id"], channel);
  EXPECT_EQ(team.read("/incidents/T1/" + channel + "~2")["title"], "Checkout is down again");
  EXPECT_EQ(team.boards(channel).size(), 2);
}

}  // namespace
}  // namespace tests::incident
