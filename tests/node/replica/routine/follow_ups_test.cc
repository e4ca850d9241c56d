// Due dates and tickets, as people ask for them in Slack.
#include "tests/node/replica/services/shop.h"
#include "tests/node/replica/tickets/tracker_link.h"

namespace tests::paging {
namespace {

json first_follow_up(Shop& team, const std::string& channel = "C1", std::size_t peer = 0) {
  return team.read("/incidents/T1/" + channel, {kOperator, peer})["tasks"][0];
}

TEST(FollowUps, FromTheDeclarationToTwoTickets) {
  Shop team(R"({"people": {"U1": {"name": "Ann"}}, "playbooks": {"shop": {
      "match": {"service": "shop"}, "invite": [{"on_call": true}],
      "tasks": [{"text": "Find the cause", "on_call": true},
                {"text": "Write to the customers", "role": "comms"},
                {"text": "Plan a review", "role": "lead"}]}}})",
            tickets::with_tracker());
  team.ir("declare", "U2");
  team.run(1s);
  EXPECT_THAT(team.slack.views().top("U2").dump(), HasSubstr("shop (wakes Ann)"));
  team.submit("U2", {{"title", "Shop is down"},
                     {"severity", "1"},
                     {"service", "shop"},
                     {"lead", "U2"},
                     {"place", "new"}});
  team.wait(15s);
  const std::string path =
      "/incidents/" + team.read("/incidents")["incidents"][0]["id"].get<std::string>();
  const std::string channel = team.read(path)["channel"]["id"];
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.slack.directory().at(channel).members, Contains("U1"));

  team.ir("ack\nrole comms <@U3>", "U1", 1, channel);
  team.wait(5s);
  const json tasks = team.read(path)["tasks"];
  ASSERT_EQ(tasks.size(), 3U);
  EXPECT_EQ(tasks[0]["assignees"][0]["id"], "U1");
  EXPECT_EQ(tasks[1]["assignees"][0]["id"], "U3");
  EXPECT_EQ(tasks[2]["assignees"][0]["id"], "U2");

  team.ir("done 1\ndue 2 2099-03-01", "U1", 2, channel);
  team.wait(1s);
  const std::string reply = team.ir("resolve", "U2", 0, channel);
  team.act(team.slack.client().press(team.now(), "U2", reply, "Create tickets for the follow-ups",
                                     channel));
  team.wait(15s);
  ASSERT_EQ(team.tracker.issues.size(), 2U);
  EXPECT_EQ(team.tracker.issues[0].title, "Write to the customers");
  EXPECT_EQ(team.tracker.issues[0].due, "2099-03-01");
  EXPECT_EQ(team.tracker.issues[1].title, "Plan a review");
  EXPECT_THAT(team.boards(channel).back(),
              AllOf(HasSubstr(team.tracker.url_of(0)), HasSubstr(team.tracker.url_of(1))));

  team.tracker.issues[1].state = slack::fake::TrackerIssue::State::kDone;
  team.wait(2min);
  EXPECT_EQ(team.read(path)["open_tasks"], 1);
  EXPECT_THAT(team.tracker.mistakes, IsEmpty());
}

TEST(FollowUps, APrivateIncidentNeedsAConfirmation) {
  Shop team("{}", tickets::with_tracker());
  team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U1"}});
  team.ir("declare Breach\nadd rotate the keys\nadd tell the lawyers", "U1", 0, "C2");
  team.wait(5s);
  const std::string question = team.ir("ticket all", "U1", 0, "C2");
  EXPECT_THAT(question, HasSubstr("#1 “rotate the keys”"));
  team.ir("add question the suspect", "U1", 0, "C2");
  const std::string third = "/incidents/T1/C2/tasks/3/ticket";
  EXPECT_EQ(team.call("POST", third, json::object()).status, 422);
  team.wait(10s);
  EXPECT_THAT(team.tracker.issues, IsEmpty());

  team.act(team.slack.client().press(team.now(), "U1", question, "Send it to Gitea", "C2"));
  team.wait(10s);
  EXPECT_THAT(team.tracker.issues, SizeIs(2));
  team.write("POST", third, {{"confirm", true}});
  team.wait(10s);
  EXPECT_THAT(team.tracker.issues, SizeIs(3));
}

TEST(FollowUps, WhoeverAskedIsToldOfARefusalAndCanTryAgain) {
  Shop team("{}", tickets::with_tracker());
  team.tracker.may_create = false;
  team.ir("declare Down\nadd add a retry");
  team.wait(5s);
  team.ir("ticket 1", "U2");
  team.wait(30s);
  EXPECT_EQ(first_follow_up(team)["ticket"]["state"], "refused");
  ASSERT_THAT(team.dms("U2"), Contains(HasSubstr("has no ticket")));

  team.tracker.may_create = true;
  team.ir("ticket 1", "U2");
  team.wait(10s);
  EXPECT_THAT(team.ir("ticket 1"), HasSubstr("already has a ticket"));
  team.ir("undo", "U2");
  team.wait(10s);
  EXPECT_THAT(team.tracker.issues, SizeIs(1));
  EXPECT_EQ(first_follow_up(team)["ticket"]["state"], "created");
}

TEST(FollowUps, WithoutATrackerTheReplySaysWhatToDo) {
  Shop team;
  team.ir("add look");
  EXPECT_THAT(team.ir("ticket 1"), HasSubstr("No tracker is set up"));
  EXPECT_TRUE(first_follow_up(team)["ticket"].is_null());
}

// The server adopts stored settings, so tests/interop/gitea_test.mjs shows their effect.
TEST(FollowUps, TheTrackerIsStoredForAllPeersAndRemoved) {
  Shop team;
  const auto stored = [&] {
    team.wait(2s);
    return team.read("//settings", {kOperator, 2}).dump();
  };
  team.write("PATCH", "/tracker",
             {{"kind", "gitea"},
              {"url", slack::fake::kTrackerUrl},
              {"project", "ops/tasks"},
              {"token", team.tracker.token}});
  EXPECT_THAT(stored(), AllOf(HasSubstr("ops/tasks"), Not(HasSubstr(team.tracker.token))));
  team.write("DELETE", "/tracker", {});
  EXPECT_THAT(stored(), Not(HasSubstr("ops/tasks")));
}

TEST(FollowUps, ADueDateIsSetByVerbOrFormAndCanBeUndone) {
  Shop team;
  team.ir("add look");
  EXPECT_THAT(team.ir("due 1 2001-01-01"), HasSubstr("is in the past"));
  team.ir("due 1 2099-03-01");
  team.ir("edit 1");
  team.wait(1s);
  EXPECT_THAT(team.slack.views().top("U1").dump(), HasSubstr(R"("initial_date":"2099-03-01")"));
  team.submit("U1", {{"due", "2099-04-02"}});
  EXPECT_EQ(first_follow_up(team)["due"], "2099-04-02");
  team.ir("undo");
  EXPECT_EQ(first_follow_up(team)["due"], "2099-03-01");
}

TEST(FollowUps, DueDatesFromBothSidesOfAPartitionAreAConflict) {
  Shop team;
  team.ir("declare Down\nadd look");
  team.split_off(2);
  team.ir("due 1 2099-03-01");
  team.ir("due 1 2099-04-02", "U2", 2);
  team.rejoin();
  const json conflicts = team.read("/incidents/T1/C1")["conflicts"];
  ASSERT_EQ(conflicts.size(), 1U);
  EXPECT_EQ(conflicts[0]["label"], "The due date of #1");
  EXPECT_THAT(conflicts[0].dump(), AllOf(HasSubstr("2099-03-01"), HasSubstr("2099-04-02")));
  team.ir("due 1 2099-03-01");
  EXPECT_THAT(team.read("/incidents/T1/C1")["conflicts"], IsEmpty());
}

}  // namespace
}  // namespace tests::paging
