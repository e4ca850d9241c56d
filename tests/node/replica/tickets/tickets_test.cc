// Tickets on three replicas, with the fake Slack and each fake tracker.
#include "slack/features/tickets/poller.h"
#include "tests/node/replica/tickets/ticket_team.h"

namespace tests::tickets {
namespace {

struct EachTracker : testing::TestWithParam<std::string> {
  app::OnePeer one_peer;
  TicketTeam team{GetParam()};
};

INSTANTIATE_TEST_SUITE_P(Tickets, EachTracker,
                         testing::Values("gitea", "github", "gitlab", "jira", "linear"),
                         [](const auto& kind) { return kind.param; });

TEST_P(EachTracker, CreatesTicketsAndFollowsTheirEnd) {
  EXPECT_THAT(team.test_tracker(), HasSubstr(R"("ok":true)"));
  team.write("POST", team.path + "/tasks",
             {{"text", "Add a retry"}, {"assignees", {"U2"}}, {"due", "2099-03-01"}});
  team.run();  // Muster asks Slack for the name.
  team.ask();
  team.follow_up({{"text", "Not worth it"}});
  team.follow_up({{"text", "Gets deleted"}});
  team.follow_up({{"text", "Known already"}});
  team.link.run();
  ASSERT_EQ(team.tracker.issues.size(), 4);
  const slack::fake::TrackerIssue& issue = team.tracker.issues[0];
  EXPECT_EQ(issue.title, "Add a retry");
  EXPECT_THAT(issue.body, AllOf(HasSubstr("Bob"), HasSubstr("2099-03-01"), HasSubstr("Shop down"),
                                HasSubstr("/ui/#" + team.path)));
  EXPECT_EQ(issue.due, GetParam() == "github" ? "" : "2099-03-01");
  EXPECT_EQ(team.ticket()["links"][0]["url"], team.tracker.url_of(0));
  EXPECT_EQ(team.ticket()["links"][0]["name"], team.tracker.name_of(0));

  team.link.run(70s);
  EXPECT_EQ(team.task()["finished"], false);
  team.tracker.issues[0].state = IssueState::kDone;
  team.tracker.issues[1].state = IssueState::kNotPlanned;
  team.tracker.issues[2].state = IssueState::kDeleted;
  team.tracker.issues[3].state = IssueState::kDuplicate;
  team.link.run(70s);
  const bool knows_why = GetParam() != "gitea" && GetParam() != "gitlab";
  EXPECT_EQ(team.task()["status"], "done");
  EXPECT_EQ(team.task(0, 1)["status"], knows_why ? "canceled" : "done");
  EXPECT_EQ(team.task(0, 2)["finished"], false);
  EXPECT_EQ(team.task(0, 3)["status"], GetParam() == "gitea" ? "done" : "canceled");
  EXPECT_THAT(team.doctor("missing-tickets"), HasSubstr(team.tracker.name_of(2)));
  EXPECT_THAT(team.doctor("missing-tickets"), Not(HasSubstr("gets-deleted")));
  team.write("PATCH", team.path + "/tasks/3", {{"status", "done"}});
  team.link.run(1s);
  EXPECT_EQ(team.doctor("missing-tickets"), "");
}

TEST_P(EachTracker, FindsTheTicketAfterALostAnswer) {
  team.link.answer = [&](std::size_t, const slack::HttpCall& call) {
    const slack::HttpResult result = team.link.serve(call);
    if (!creates_ticket(call)) return result;
    // It is closed at once, and other tickets push it off the first page.
    team.tracker.issues.back().state = IssueState::kDone;
    team.tracker.issues.resize(61, {.title = "Other", .created_at = team.now()});
    return slack::HttpResult{.error = "no answer in time"};
  };
  team.follow_up();
  team.link.run(GetParam() == "jira" ? 150s : 10s);
  EXPECT_EQ(team.ticket()["links"][0]["url"], team.tracker.url_of(0));
  EXPECT_EQ(team.tracker.issues.size(), 61);
}

TEST_P(EachTracker, ShowsARefusalAndTakesAnotherRequest) {
  team.tracker.may_create = false;
  team.follow_up();
  team.link.run();
  EXPECT_EQ(team.ticket()["state"], "refused");
  EXPECT_THAT(team.ticket()["reason"].dump(), testing::ContainsRegex("not accessible|scope"));

  team.tracker.may_create = true;
  const std::string token = std::exchange(team.tracker.token, "another");
  EXPECT_THAT(team.test_tracker(),
              AllOf(HasSubstr(R"("ok":false)"), HasSubstr("refuses the token")));
  team.ask();
  team.link.run();
  EXPECT_THAT(team.ticket()["reason"].dump(), HasSubstr("refuses the token"));

  team.tracker.token = token;
  team.ask();
  team.link.run();
  EXPECT_EQ(team.ticket()["state"], "created");
  EXPECT_EQ(team.tracker.issues.size(), 1);
}

TEST_P(EachTracker, ReportsAnExpiredTokenAndCatchesUp) {
  team.follow_up();
  team.link.run();
  const std::string token = std::exchange(team.tracker.token, "another");
  team.tracker.issues.at(0).state = IssueState::kDone;
  team.link.run(200s);
  EXPECT_THAT(team.doctor("failing-tracker"), HasSubstr("refuses the token"));
  EXPECT_EQ(team.doctor("missing-tickets"), "");
  team.tracker.token = token;
  team.link.run(70s);
  EXPECT_EQ(team.task()["status"], "done");
}

TEST_P(EachTracker, KeepsWatchingWhenTheProjectIsRenamedAndTheSettingFollows) {
  for (int i = 0; i < 2; ++i) team.follow_up();
  team.link.run();
  team.tracker.rename(GetParam().starts_with("git") ? "sre/chores" : "SRE");
  team.restart_with(team.tracker.settings());
  team.tracker.issues.at(1).state = IssueState::kDone;
  team.link.run(70s);
  EXPECT_EQ(team.task(0, 1)["status"], "done");
  EXPECT_EQ(team.doctor("former-tracker"), "");
  ASSERT_EQ(team.ticket()["links"].size(), 1);
  EXPECT_EQ(team.ticket()["links"][0]["url"], team.tracker.url_of(0));
}

TEST_P(EachTracker, TakesNoOtherProjectsTicketForItsOwn) {
  team.follow_up();
  team.link.run();
  const json links = team.ticket()["links"];
  team.tracker.rename(GetParam().starts_with("git") ? "sre/chores" : "SRE");
  team.tracker.issues.at(0) = {.title = "Another", .state = IssueState::kDone};
  team.restart_with(team.tracker.settings());
  team.link.run(70s);
  EXPECT_EQ(team.task()["finished"], false);
  EXPECT_EQ(team.ticket()["links"], links);
  EXPECT_THAT(team.doctor("former-tracker"), HasSubstr("not watched: 1"));
}

TEST_P(EachTracker, WaitsForTheEndOfARateLimit) {
  team.tracker.limited_until = team.now() + 280s;
  team.follow_up();
  team.follow_up();
  team.link.run(240s);
  EXPECT_EQ(team.ticket()["state"], "waiting");
  EXPECT_THAT(team.ticket()["reason"].dump(), HasSubstr("Muster keeps trying"));
  EXPECT_THAT(team.doctor("failing-tracker"), HasSubstr("rate limit"));
  team.link.run(100s);
  EXPECT_EQ(team.tracker.limited_requests, 1);
  EXPECT_EQ(team.tracker.issues.size(), 2);
  EXPECT_EQ(team.doctor("failing-tracker"), "");
}

TEST(Tickets, AThirdTestAtOnceIsRefused) {
  const app::OnePeer one_peer;
  TicketTeam team;
  for (int i = 0; i < 2; ++i) team.cluster.submit(0, team.request("POST", "/tracker/test", {}, {}));
  EXPECT_EQ(team.call("POST", "/tracker/test").status, 429);
  team.link.run(1s);
  EXPECT_THAT(team.test_tracker(), HasSubstr("Gitea accepts the token"));
}

TEST(Tickets, ALostTicketIsFoundAlthoughTheTrackersClockIsFarBehind) {
  const app::OnePeer one_peer;
  TicketTeam team;
  team.link.answer = [&](std::size_t, const slack::HttpCall& call) {
    const slack::HttpResult result = team.tracker.serve(call, team.now() - 48h);
    return creates_ticket(call) ? slack::HttpResult{504} : result;
  };
  team.follow_up();
  team.link.run(90s);
  EXPECT_EQ(team.ticket()["state"], "created");
  EXPECT_EQ(team.tracker.issues.size(), 1);
}

TEST(Tickets, AJiraProjectWithoutDueDatesGetsTheDateAsText) {
  const app::OnePeer one_peer;
  TicketTeam team("jira");
  team.tracker.has_due_dates = false;
  team.follow_up({{"text", "Add a retry"}, {"due", "2099-03-01"}});
  team.link.run();
  ASSERT_EQ(team.tracker.issues.size(), 1);
  EXPECT_THAT(team.tracker.issues[0].body, HasSubstr("Due: 2099-03-01"));
}

TEST(Tickets, OnePeerPollsWhileATicketIsOpenAndAReopenedTaskStaysOpen) {
  TicketTeam team;
  team.link.run(70s);
  EXPECT_EQ(team.tracker.requests, 0);
  team.follow_up();
  team.link.run(135s);
  EXPECT_EQ(team.tracker.requests, 2 + 2);
  team.tracker.issues.at(0).state = IssueState::kDone;
  team.link.run(60s);
  EXPECT_EQ(team.task(2)["finished"], true);
  team.write("PATCH", team.path + "/tasks/1", {{"status", "red"}});
  team.link.run(130s);
  EXPECT_EQ(team.task(2)["finished"], false);
  EXPECT_EQ(team.tracker.requests, 2 + 3);
}

TEST(Tickets, ThePeerThatTakesOverWaitsForARequestThatIsStillUnderWay) {
  TicketTeam team;
  std::optional<std::pair<std::size_t, slack::HttpCall>> slow;
  team.link.answer = [&](std::size_t peer, const slack::HttpCall& call) -> MaybeResult {
    if (!creates_ticket(call) || slow) return team.link.serve(call);
    slow.emplace(peer, call);
    return std::nullopt;
  };
  team.follow_up();
  team.link.run();
  const auto [sender, call] = slow.value();
  team.cluster.crash(sender);
  team.link.run(50s);
  EXPECT_EQ(team.link.serve(call).status, 201);
  team.link.run(40s);
  EXPECT_EQ(team.tracker.issues.size(), 1);
  EXPECT_EQ(team.ticket((sender + 1) % 3)["state"], "created");
}

TEST(Tickets, PeersThatCannotReachTheTrackerLeaveTheWorkToOneThatCan) {
  for (std::size_t able = 0; able < 3; ++able) {
    TicketTeam team;
    team.link.answer = [&](std::size_t peer, const slack::HttpCall& call) {
      return peer == able ? team.link.serve(call) : slack::HttpResult{.error = "no route"};
    };
    team.follow_up();
    team.link.run(10s);
    team.tracker.issues.at(0).state = IssueState::kDone;
    team.link.run(120s);
    EXPECT_EQ(team.task()["finished"], true) << able;
  }
}

TEST(Tickets, BothSidesOfAPartitionLookFirstAndKeepTheirLinks) {
  for (const char* kind : {"gitea", "jira"}) {
    TicketTeam team(kind);
    team.write("POST", team.path + "/tasks", {{"text", "Add a retry"}});
    team.split_off(2);
    team.ask();
    team.link.run(20s);
    team.write("POST", team.path + "/tasks/1/ticket", json::object(), {kOperator, 2});
    team.link.run(20s);
    team.cluster.heal();
    team.link.run(20s);
    // Jira's search does not show the first ticket in time.
    const std::size_t count = team.tracker.settings().kind == "jira" ? 2 : 1;
    ASSERT_EQ(team.tracker.issues.size(), count);
    EXPECT_EQ(team.ticket(1)["links"].size(), count);
    if (count == 1) continue;
    team.tracker.issues[1].state = IssueState::kNotPlanned;
    team.link.run(70s);
    EXPECT_EQ(team.task()["finished"], false);
    team.tracker.issues[0].state = IssueState::kDone;
    team.link.run(70s);
    EXPECT_EQ(team.task()["status"], "done");
  }
}

TEST(Tickets, AreFoundAndWatchedAfterTheirIncidentsHaveMerged) {
  TicketTeam team;
  team.link.answer = [&](std::size_t, const slack::HttpCall& call) {
    if (!creates_ticket(call)) return slack::HttpResult{.status = 200, .body = "[]"};
    EXPECT_EQ(team.link.serve(call).status, 201);
    return slack::HttpResult{504};
  };
  int triggers = 0;
  const auto type_in = [&](const std::string& workspace, const std::string& text) {
    return team
        .send(crdt::concat(workspace, "&channel_id=C1&user_id=U1&command=%2Fir&trigger_id=t",
                           std::to_string(++triggers), "&text=", text))
        .body;
  };
  for (const std::string workspace : {"T1", "T2"}) {
    type_in("team_id=" + workspace, "declare+Down");
    type_in("team_id=" + workspace, "add+Chore");
    team.write("POST", crdt::concat("/incidents/", workspace, "/C1/tasks/1/ticket"),
               {{"confirm", true}});
  }
  team.link.run(10s);
  ASSERT_EQ(team.tracker.issues.size(), 2);
  type_in("team_id=T1&enterprise_id=E1", "list");
  type_in("team_id=T2&enterprise_id=E1", "add+Third");
  team.link.answer = nullptr;
  team.link.run(30s);
  for (auto& issue : team.tracker.issues) issue.state = IssueState::kDone;
  team.link.run(70s);
  EXPECT_EQ(team.tracker.issues.size(), 2);
  const json merged = team.read("/incidents/T1/C1");
  EXPECT_EQ(merged["tasks"].size(), 3);
  EXPECT_EQ(merged["open_tasks"], 1);
}

TEST(Tickets, AnIncidentThatHasBecomePrivateNeedsAConfirmation) {
  TicketTeam team;
  team.ir("declare Breach");
  team.ir("add Rotate the key");
  team.run();
  team.ir("ticket 1");
  team.slack.people().convert_to_private(team.now(), "C1", "U1");
  team.run();
  team.link.run();
  team.path = "/incidents/T1/C1";
  EXPECT_THAT(team.ticket()["reason"].dump(), HasSubstr("The incident is private"));
  EXPECT_THAT(team.tracker.issues, IsEmpty());
  team.write("POST", team.path + "/tasks/1/ticket", {{"confirm", true}});
  team.link.run();
  EXPECT_EQ(team.tracker.issues.size(), 1);
}

TEST(Tickets, AFormerProjectIsReportedAndItsTicketsAreWatchedWhenItReturns) {
  const app::OnePeer one_peer;
  TicketTeam team;
  team.follow_up();
  team.link.run();
  team.tracker.issues.at(0).state = IssueState::kDone;
  slack::incident::TrackerSettings other = team.tracker.settings();
  other.project = "ops/other";
  team.restart_with(other);
  team.link.run(200s);
  EXPECT_EQ(team.task()["finished"], false);
  EXPECT_EQ(team.doctor("missing-tickets") + team.doctor("failing-tracker"), "");
  EXPECT_THAT(team.doctor("former-tracker"), HasSubstr("not watched: 1"));

  // Without a tracker, the peer stops reading incidents. It must catch up afterwards.
  team.write("PATCH", team.path + "/tasks/1", {{"status", "done"}});
  team.link.run();
  team.restart_with({});
  team.write("PATCH", team.path + "/tasks/1", {{"status", "red"}});
  team.link.run();
  team.restart_with(team.tracker.settings());
  team.link.run(120s);
  EXPECT_EQ(team.task()["finished"], true);
}

TEST(Tickets, RoundsReachEveryTicketOfALongList) {
  const app::OnePeer one_peer;
  TicketTeam team;
  constexpr std::size_t kCount = slack::tickets::kTasksPerRound + 3;
  for (std::size_t i = 0; i < kCount; ++i) team.follow_up();
  team.link.run(20s);
  ASSERT_EQ(team.tracker.issues.size(), kCount);
  for (auto& issue : team.tracker.issues) issue.state = IssueState::kDeleted;
  team.tracker.requests = 0;
  team.link.run(60s);
  EXPECT_EQ(team.tracker.requests, slack::tickets::kTasksPerRound);
  team.link.run(60s);
  const std::string finding = team.doctor("missing-tickets");
  EXPECT_EQ(std::ranges::count(finding, '#'), slack::tickets::kMissingListedMax) << finding;
  for (auto& issue : team.tracker.issues) issue.state = IssueState::kDone;
  team.link.run(130s);
  EXPECT_EQ(team.read(team.path)["open_tasks"], 0);
}

TEST(Tickets, ASearchThatCannotEndIsRefusedInsteadOfRiskingADuplicate) {
  const app::OnePeer one_peer;
  TicketTeam team;
  team.link.answer = [&](std::size_t, const slack::HttpCall& call) {
    if (creates_ticket(call)) return slack::HttpResult{504};
    return slack::HttpResult{.status = 200, .body = "[{}]"};
  };
  team.follow_up();
  team.link.run(120s);
  EXPECT_THAT(team.ticket()["reason"].dump(), HasSubstr("Search there for muster"));
  team.link.answer = nullptr;
  team.ask();
  team.link.run();
  EXPECT_EQ(team.ticket()["state"], "created");
}

TEST(Tickets, ARequestEndsWithItsReasonAfterThreeDaysOrWithoutATracker) {
  const app::OnePeer one_peer;
  TicketTeam team;
  team.link.answer = [](std::size_t, const slack::HttpCall&) { return slack::HttpResult{502}; };
  team.follow_up();
  team.link.run(240s);
  team.stop_until(team.now() + 73h);
  team.link.run(70s);
  EXPECT_EQ(team.ticket()["state"], "waiting");
  team.link.run(1h);
  EXPECT_EQ(team.ticket()["state"], "refused");
  EXPECT_THAT(team.ticket()["reason"].dump(), HasSubstr("HTTP 502. Muster has stopped trying"));
  team.ask();
  team.link.run();
  team.restart_with({});
  EXPECT_EQ(team.ticket()["reason"], "No tracker is set.");
}

}  // namespace
}  // namespace tests::tickets
