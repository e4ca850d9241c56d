// A maintenance window holds the pages of matching alerts, and pages what still fires at its end.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

const json kStagingLabels{{"severity", "critical"}, {"env", "staging"}};

// Returns the window's path.
std::string hold_pages(Pager& team, const std::string& duration,
                       const json& match = {{"env", "Stag*"}}, std::size_t peer = 0) {
  const json window = team.write("POST", "/maintenance", {{"match", match}, {"duration", duration}},
                                 {.peer = peer});
  team.wait(500ms);
  return "/maintenance/" + window.value("id", "");
}

TEST(Maintenance, AnAlertThatStillFiresAtTheEndPagesFromTheFirstStep) {
  Pager team;
  hold_pages(team, "3m");
  const std::string incident = team.fire("checkout", 0, kStagingLabels);
  team.wait(170s);
  EXPECT_THAT(team.received(), IsEmpty());
  EXPECT_EQ(team.read(incident)["pages"][0]["state"], "held");
  EXPECT_THAT(team.read("/on-call/warnings").dump(), HasSubstr("alerts with env=stag*"));
  team.wait(15s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.wait(1min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_EQ(team.only().mentions("held the page for checkout"), 1);
  EXPECT_THAT(team.read("/maintenance")["windows"], IsEmpty());
}

TEST(Maintenance, AnAlertThatEndsInTheWindowPagesNobody) {
  Pager team;
  hold_pages(team, "1m");
  const json alert = team.alert("web1", kStagingLabels);
  team.deliver({alert});
  team.wait(20s);
  team.deliver({team.ended(alert)}, 1);
  team.wait(2min);
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Maintenance, AWindowHoldsTheLaterStepsOfARunningPage) {
  Pager team;
  team.fire("checkout", 0, kStagingLabels);
  team.wait(10s);
  const std::string window = hold_pages(team, "1h", json::object(), 2);
  team.wait(3min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.write("DELETE", window, {});
  team.wait(3s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  EXPECT_THAT(team.read("//audit").dump(),
              AllOf(HasSubstr("maintenance.start"), HasSubstr("maintenance.end")));
}

TEST(Maintenance, AScheduledWindowStopsAMessageThatIsBeingRetried) {
  Pager team;
  team.write("POST", "/maintenance",
             {{"match", json::object()},
              {"duration", "1h"},
              {"start", slack::timestamp_text(team.now() + 10s)}});
  team.fault = [](const Request&) { return slack::HttpResult{503}; };
  team.fire();
  team.wait(12s);
  EXPECT_THAT(team.requests, Not(IsEmpty()));
  team.fault = {};
  team.wait(2min);
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Maintenance, OtherAlertsPageAndTheirAcknowledgementLeavesTheHeldOne) {
  Pager team;
  hold_pages(team, "2m");
  const json held = team.alert("staging1", kStagingLabels);
  team.deliver({held, team.alert("prod1", {{"severity", "critical"}})});
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").fields.value("message", ""), HasSubstr("prod1"));
  team.command("ack");
  team.command("page <@U2>");
  team.wait(2s);
  team.open("POST", team.last("ntfy").link());
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  team.wait(2min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy ann"));
  EXPECT_THAT(team.last("ntfy").fields.value("message", ""), HasSubstr("staging1"));
}

TEST(Maintenance, ARepeatThatTheWindowDoesNotCoverReleasesThePage) {
  Pager team;
  hold_pages(team, "1h", {{"host", "db-1"}});
  const auto trigger = [&](const char* host) {
    team.write(
        "POST", "/alerts/generic",
        {{"title", "Down"}, {"key", "db"}, {"severity", "critical"}, {"labels", {{"host", host}}}});
    team.wait(5s);
  };
  trigger("db-1");
  trigger("db-1");
  EXPECT_THAT(team.received(), IsEmpty());
  trigger("db-2");
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(Maintenance, EachAlertWaitsForItsOwnWindow) {
  Pager team;
  hold_pages(team, "1m", {{"instance", "web1"}});
  hold_pages(team, "3m", {{"instance", {"web2", "web3"}}});
  team.deliver({team.alert("web1", kStagingLabels), team.alert("web2", kStagingLabels)});
  team.wait(65s);
  ASSERT_THAT(team.received(), SizeIs(1));
  team.open("POST", team.last("ntfy").link());
  team.wait(100s);
  EXPECT_THAT(team.received(), SizeIs(1));
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
}

TEST(Maintenance, ItHoldsMoreAlertsThanATimelineLists) {
  Pager team;
  hold_pages(team, "1m", {{"instance", "db-*"}});
  std::vector<json> alerts(70);
  for (std::size_t i = 0; i < alerts.size(); ++i)
    alerts[i] = team.alert("db-" + std::to_string(i), kStagingLabels);
  team.deliver(alerts);
  team.wait(20s);
  for (json& alert : alerts) alert = team.ended(alert);
  team.deliver(alerts);
  team.wait(1min);
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Maintenance, ItHoldsThePagesOfPlaybooksAndOfStorms) {
  Pager team(json::parse(R"({"playbooks": {"wake": {"page": "checkout", "tasks": ["Look"]}},
      "alerts": {"storm": {"max_incidents": 1}, "rules": [
        {"match": {"by": "playbook"}, "playbook": "wake"}, {"page": "checkout"}]}})"));
  hold_pages(team, "1m");
  team.fire("first", 0, {{"env", "staging"}, {"by", "playbook"}});
  team.fire("capped", 0, kStagingLabels);
  team.wait(50s);
  EXPECT_THAT(team.received(), IsEmpty());
  team.wait(15s);
  for (const alerts::SeenIncident& incident : team.incidents()) {
    EXPECT_EQ(incident.mentions("a page by ntfy"), 1) << incident.title;
  }
}

TEST(Maintenance, AHeldPageSurvivesTheRestartOfEveryPeer) {
  Pager team;
  hold_pages(team, "2m");
  team.fire("checkout", 0, kStagingLabels);
  team.wait(40s);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
  team.cluster.pass(2min);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.start(peer);
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(Maintenance, AnAlertThatJoinsAHeldPageAcrossAPartitionIsNotLost) {
  Pager team;
  const std::string window = hold_pages(team, "1h");
  const json first = team.alert("web1", kStagingLabels);
  team.deliver({first});
  team.split_off(2);
  team.write("DELETE", window, {});
  team.deliver({first, team.alert("web2", kStagingLabels)}, 2);
  team.wait(10s);
  ASSERT_THAT(team.received(), SizeIs(1));
  team.open("POST", team.last("ntfy").link());
  team.cluster.heal();
  team.wait(30s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
}

TEST(Maintenance, ARequestIsCheckedAndCanBeRepeated) {
  Pager team;
  const std::pair<const char*, const char*> cases[]{
      {R"({"duration": "1h"})", "{} for all alerts"},
      {R"({"match": {}})", "either"},
      {R"({"match": {}, "duration": "8d"})", "to 7d"},
      {R"({"match": {}, "end": "2001-01-01T00:00:00Z"})", "in the future"},
      {R"({"match": {"env": ""}, "duration": "1h"})", "match.env"},
      {R"({"match": {"env": "a|b"}, "duration": "1h"})", "as a list"},
      {R"({"labels": {}, "duration": "1h"})", "unknown key"}};
  for (const auto& [body, error] : cases) {
    const api::Answer answer = team.call("POST", "/maintenance", json::parse(body));
    EXPECT_EQ(answer.status, 400) << body;
    EXPECT_THAT(answer.body.value("error", ""), HasSubstr(error));
  }
  const json body{{"match", json::object()}, {"duration", "1h"}};
  EXPECT_EQ(team.call("POST", "/maintenance", body, {team.sign_in_from_slack("U3")}).status, 403);
  const std::string listed = team.sign_in_from_slack("U1");
  for (std::size_t peer = 0; peer < 2; ++peer) {
    team.write("POST", "/maintenance", body, {listed, peer, "once"});
    team.wait(1s);
  }
  EXPECT_THAT(team.read("/maintenance")["windows"], SizeIs(1));
  EXPECT_EQ(team.call("DELETE", "/maintenance/unknown").status, 404);
}

}  // namespace
}  // namespace tests::paging
