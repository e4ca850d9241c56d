// What single trackers do: redirects, languages, gateways and versions.
#include "tests/node/replica/tickets/ticket_team.h"

namespace tests::tickets {
namespace {

slack::HttpResult redirect_to(const std::string& location, int status = 307) {
  return {.status = status, .headers = {{"location", location}}};
}

TEST(TicketRedirects, ARenamedRepositoryWorksUnderItsOldName) {
  const app::OnePeer one_peer;
  for (const char* kind : {"gitea", "github", "gitlab"}) {
    SCOPED_TRACE(kind);
    TicketTeam team(kind);
    team.follow_up();
    team.link.run();
    team.tracker.rename("sre/chores");
    EXPECT_THAT(team.test_tracker(), HasSubstr(R"("ok":true)"));
    team.follow_up();
    team.tracker.issues.at(0).state = IssueState::kDone;
    team.link.run(70s);
    EXPECT_EQ(team.task()["status"], "done");
    EXPECT_EQ(team.task(0, 1)["ticket"]["state"], "created");
    EXPECT_EQ(team.tracker.issues.size(), 2);
  }
}

TEST(TicketRedirects, TheTokenGoesToNoOtherServer) {
  const app::OnePeer one_peer;
  TicketTeam team;
  for (const char* location : {"https://other.test/a", "//other.test/a", "http://tracker.test/a",
                               "https://tracker.test:8443/a", "https://tracker.test@other.test/a",
                               "https://tracker.test.other.test/a"}) {
    team.link.answer = [&](std::size_t, const slack::HttpCall&) { return redirect_to(location); };
    EXPECT_THAT(team.test_tracker(), HasSubstr("redirects to another server")) << location;
  }
  for (const auto& [peer, effects] : team.cluster.effects()) {
    for (const node::PostCall& call : effects.posts)
      EXPECT_THAT(call.request.url, testing::StartsWith("https://tracker.test/api/v1/"));
  }
}

TEST(TicketRedirects, ALoopEnds) {
  const app::OnePeer one_peer;
  TicketTeam team;
  int requests = 0;
  team.link.answer = [&](std::size_t, const slack::HttpCall& call) {
    ++requests;
    return redirect_to(call.url, 302);
  };
  EXPECT_THAT(team.test_tracker(), HasSubstr("redirects too often"));
  EXPECT_EQ(requests, 6);
}

TEST(TicketRedirects, ACreationThatPointsToItsResultIsNotRepeated) {
  const app::OnePeer one_peer;
  TicketTeam team;
  team.link.answer = [&](std::size_t, const slack::HttpCall& call) {
    const slack::HttpResult result = team.link.serve(call);
    return creates_ticket(call) ? redirect_to(call.url, 303) : result;
  };
  team.follow_up();
  team.link.run(20s);
  EXPECT_EQ(team.ticket()["state"], "created");
  EXPECT_EQ(team.tracker.issues.size(), 1);
}

TEST(GitHubTickets, OutliveAVersionOfTheApi) {
  const app::OnePeer one_peer;
  TicketTeam team("github");
  team.follow_up();
  team.link.run();
  team.tracker.has_retired_version = true;
  team.tracker.issues.at(0).state = IssueState::kDone;
  team.follow_up();
  team.link.run(70s);
  EXPECT_EQ(team.task()["status"], "done");
  EXPECT_EQ(team.tracker.issues.size(), 2);
}

TEST(GitHubTickets, AreNotReportedAsDeletedWhenSomethingElseIsGone) {
  const app::OnePeer one_peer;
  TicketTeam team("github");
  team.follow_up();
  team.link.run();
  team.link.answer = [](std::size_t, const slack::HttpCall&) {
    return slack::HttpResult{.status = 410, .body = R"({"message": "Issues are disabled"})"};
  };
  team.link.run(200s);
  EXPECT_EQ(team.doctor("missing-tickets"), "");
  EXPECT_THAT(team.doctor("failing-tracker"), HasSubstr("HTTP 410"));
}

TEST(JiraTickets, AreCreatedAndEndedInASpanishProject) {
  const app::OnePeer one_peer;
  TicketTeam team("jira");
  team.tracker.is_spanish = true;
  for (int i = 0; i < 2; ++i) team.follow_up();
  team.link.run();
  ASSERT_EQ(team.tracker.issues.size(), 2) << team.ticket();
  team.tracker.issues[0].state = IssueState::kDone;
  team.tracker.issues[1].state = IssueState::kNotPlanned;
  team.link.run(70s);
  EXPECT_EQ(team.task()["status"], "done");
  EXPECT_EQ(team.task(0, 1)["status"], "canceled");
}

TEST(JiraTickets, ADroppedOneCancelsItsTaskUnderAnyOfItsNames) {
  struct Ending {
    const char* status;
    const char* resolution;
    const char* task;
  };
  const std::vector<Ending> endings{{"Done", "Cancelled", "canceled"},
                                    {"Won’t Do", "Done", "canceled"},
                                    {"Listo", "No se hará", "canceled"},
                                    {"Listo", "Duplicado", "canceled"},
                                    {"Fertig", "Verworfen", "canceled"},
                                    {"Done", "Cannot Reproduce", "canceled"},
                                    {"Parked for good", "Done", "canceled"},
                                    {"Deployed", "Fixed", "done"},
                                    {"Terminé", "Résolu", "done"}};
  const app::OnePeer one_peer;
  TicketTeam team("jira");
  slack::incident::TrackerSettings settings = team.tracker.settings();
  settings.canceled_as = {"parked for Good"};
  team.restart_with(settings);
  for (std::size_t i = 0; i < endings.size(); ++i) team.follow_up();
  team.link.run(10s);
  for (std::size_t i = 0; i < endings.size(); ++i) {
    slack::fake::TrackerIssue& issue = team.tracker.issues.at(i);
    issue.state = IssueState::kDone;
    issue.status = endings[i].status;
    issue.resolution = endings[i].resolution;
  }
  team.link.run(70s);
  for (std::size_t i = 0; i < endings.size(); ++i)
    EXPECT_EQ(team.task(0, i)["status"], endings[i].task) << i;
}

TEST(JiraTickets, OfAServiceAccountLinkToTheSite) {
  const app::OnePeer one_peer;
  TicketTeam team("jira");
  team.follow_up();
  team.link.run();
  team.tracker.use_gateway();
  EXPECT_THAT(team.test_tracker(), HasSubstr("refuses the token"));
  team.restart_with(team.tracker.settings());
  EXPECT_THAT(team.test_tracker(), HasSubstr(R"("ok":true)"));
  team.follow_up();
  team.link.run();
  EXPECT_EQ(team.task(0, 1)["ticket"]["links"][0]["url"], "https://tracker.test/browse/OPS-2");
  for (auto& issue : team.tracker.issues) issue.state = IssueState::kDone;
  team.link.run(70s);
  EXPECT_EQ(team.read(team.path)["open_tasks"], 0);
  EXPECT_EQ(team.task(0, 1)["ticket"]["links"][0]["url"], "https://tracker.test/browse/OPS-2");
}

}  // namespace
}  // namespace tests::tickets
