// How the events of a key become firings, incidents and pages.
#include "tests/node/replica/alerts/events.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::alerts {
namespace {

using paging::Pager;

const json kSecurityLabel{{"team", "security"}};

// The number of alerts that are listed as firing, and as resolved.
std::pair<int, int> fired_and_resolved(const SeenIncident& incident) {
  return {static_cast<int>(incident.mentions("as firing")),
          static_cast<int>(incident.mentions("as resolved"))};
}

TEST(EventKey, RulesApplyByLabelAndBySource) {
  Desk desk;
  desk.configure("alerts", R"({"rules": [
      {"match": {"env": "staging"}, "ignore": true},
      {"match": {"team": "security"}, "private": true, "lead": "U3"},
      {"match": {"integration": "zabbix", "alertname": "*cpu*"}, "severity": 1, "lead": "U2"}]})");
  EXPECT_EQ(trigger_key(desk, "Test", 0, "critical", {{"env", "staging"}}), "ignored");
  EXPECT_EQ(resolve_key(desk, "Test"), "unmatched");
  send_event(desk, "zabbix", changed_sample("zabbix"));
  const SeenIncident incident = desk.only();
  EXPECT_EQ(std::tie(incident.severity, incident.lead), std::tuple("1", "U2"));

  EXPECT_EQ(trigger_key(desk, "Leak", 0, "critical", kSecurityLabel), "opened");
  EXPECT_EQ(resolve_key(desk, "Leak", 1), "updated") << "although it has no labels";
  desk.run();
  EXPECT_EQ(fired_and_resolved(desk.incidents().back()), std::pair(1, 1));
  EXPECT_THAT(desk.titles("", {kReader}), ElementsAre("High CPU utilization on db-1"));
}

TEST(EventKey, PagesOnceUntilItIsResolvedAndAgainIfItReturns) {
  Pager team;
  for (std::size_t peer = 0; peer < 3; ++peer) trigger_key(team, "Disk", peer);
  team.wait(5s);
  EXPECT_EQ(resolve_key(team, "Disk", 1), "updated");
  team.wait(90s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_EQ(trigger_key(team, "Disk", 2), "updated");
  team.wait(70s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann", "ntfy bob"));
  EXPECT_EQ(fired_and_resolved(team.only()), std::pair(2, 1));
}

TEST(EventKey, EventsInOneMillisecondKeepTheirOrder) {
  Desk desk;
  desk.split_off(0);  // Its replies do not wait for other peers.
  for (const char* status : {"resolved", "firing", "resolved", "firing", "firing"})
    desk.post_alerts(json{{"title", "Disk"}, {"status", status}}.dump(), 0, "generic");
  desk.rejoin();
  EXPECT_EQ(fired_and_resolved(desk.only(1)), std::pair(2, 1));
}

TEST(EventKey, ATriggerAfterAPersonResolvedOpensAnotherIncident) {
  for (const bool ends_first : {false, true}) {
    SCOPED_TRACE(ends_first);
    Desk desk;
    trigger_key(desk, "Disk");
    if (ends_first) resolve_key(desk, "Disk");
    desk.command("resolve");
    EXPECT_EQ(trigger_key(desk, "Disk", 1), "opened");
    EXPECT_EQ(trigger_key(desk, "Disk", 2), "repeated");
    EXPECT_EQ(resolve_key(desk, "Disk"), "updated");
    desk.run(25s);
    const auto incidents = desk.incidents();
    ASSERT_THAT(incidents, SizeIs(2));
    EXPECT_TRUE(incidents[0].resolved);
    EXPECT_FALSE(incidents[1].resolved);
    EXPECT_EQ(fired_and_resolved(incidents[1]), std::pair(1, 1));
  }
}

TEST(EventKey, AHigherSeverityIsShownOnceAndEachRiseRings) {
  Pager team(json::parse(R"({"alerts": {"rules": [{"page": "checkout"}]}})"));
  trigger_key(team, "Disk", 0, "warning");
  team.wait(1s);
  team.open("POST", team.last("ntfy").link());
  for (const char* severity : {"critical", "warning", "critical"}) {
    trigger_key(team, "Disk", 1, severity);
    team.wait(2s);
  }
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann", "ntfy ann"));
  EXPECT_EQ(team.only().severity, "1");
  EXPECT_EQ(team.only().mentions("severity=critical"), 1);
  resolve_key(team, "Disk");
  team.wait(90s);
  EXPECT_THAT(team.received(), SizeIs(3));
  EXPECT_EQ(fired_and_resolved(team.only()), std::pair(2, 2));
}

TEST(EventKey, AWindowForWarningsDoesNotHoldAKeyThatBecomesCritical) {
  Pager team(json::parse(R"({"alerts": {"rules": [{"page": "checkout"}]}})"));
  team.write("POST", "/maintenance", {{"match", {{"severity", "warning"}}}, {"duration", "1h"}});
  trigger_key(team, "Disk", 0, "warning");
  team.wait(5s);
  EXPECT_THAT(team.received(), IsEmpty());
  trigger_key(team, "Disk");
  team.wait(5s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(EventKey, AnAcknowledgementStopsOnlyThePageOfItsKey) {
  Pager team;
  const auto send = [&](const char* action, const char* key) {
    const json change{
        {"event_action", action}, {"dedup_key", key}, {"payload", {{"severity", "critical"}}}};
    return team.write("POST", "//v2/enqueue", changed_sample("pagerduty", change.dump()));
  };
  EXPECT_EQ(send("acknowledge", "a")["action"], "unmatched");
  const std::string first = send("trigger", "a")["incident"];
  send("trigger", "b");
  team.wait(5s);
  EXPECT_EQ(send("acknowledge", "a")["action"], "updated");
  EXPECT_EQ(send("acknowledge", "a")["action"], "repeated");
  EXPECT_EQ(send("trigger", "a")["action"], "repeated");
  EXPECT_EQ(team.read("/incidents/" + first)["pages"][0]["state"], "acknowledged");
  const std::size_t before = team.received().size();
  team.wait(70s);
  EXPECT_THAT(team.received(), SizeIs(before + 1));
  EXPECT_EQ(team.received().back(), "ntfy bob");
}

TEST(EventKey, AStormGoesToASummaryButACriticalEventGetsThrough) {
  Pager team(json::parse(R"({"alerts": {"storm": {"max_incidents": 1, "minutes": 10}}})"));
  EXPECT_EQ(trigger_key(team, "First", 0, "info"), "opened");
  EXPECT_EQ(trigger_key(team, "Second", 1, "info"), "capped");
  EXPECT_EQ(trigger_key(team, "Third", 2, "info"), "capped");
  EXPECT_EQ(trigger_key(team, "Second", 0, "info"), "repeated");
  EXPECT_EQ(resolve_key(team, "Second"), "updated");
  EXPECT_EQ(fired_and_resolved(team.incidents().back()), std::pair(2, 1));
  EXPECT_EQ(trigger_key(team, "Third"), "opened");
  team.wait(2s);
  EXPECT_EQ(trigger_key(team, "Fourth"), "capped");
  team.wait(10s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  for (const char* key : {"Third", "Fourth"}) resolve_key(team, key);
  team.wait(90s);
  EXPECT_THAT(team.received(), SizeIs(2));
  EXPECT_EQ(fired_and_resolved(team.incidents().at(1)), std::pair(3, 3));
}

TEST(EventKey, ATriggerAfterAPersonResolvedTheSummaryIsNotLost) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1}})");
  trigger_key(desk, "First");
  trigger_key(desk, "Second");
  desk.command("resolve");
  EXPECT_EQ(trigger_key(desk, "Second"), "capped");
  const SeenIncident summary = desk.incidents().back();
  EXPECT_FALSE(summary.resolved);
  EXPECT_EQ(summary.mentions("Second"), 1);
}

TEST(EventKey, APrivateEventInAStormGoesToAPrivateSummary) {
  Desk desk;
  desk.configure("alerts", R"({"storm": {"max_incidents": 1},
      "rules": [{"match": {"team": "security"}, "private": true, "lead": "U2"}]})");
  trigger_key(desk, "First");
  trigger_key(desk, "Second");
  for (const char* key : {"Leak 1", "Leak 2"})
    EXPECT_EQ(trigger_key(desk, key, 1, "critical", kSecurityLabel), "capped");
  EXPECT_EQ(resolve_key(desk, "Leak 1"), "updated");
  desk.run();
  const auto incidents = desk.incidents();
  ASSERT_THAT(incidents, SizeIs(3));
  EXPECT_EQ(incidents[1].mentions("Leak"), 0);
  EXPECT_EQ(incidents[2].mentions("Leak"), 3);
  EXPECT_EQ(incidents[2].lead, "U2");
  EXPECT_THAT(desk.titles("", {kReader}), SizeIs(2));
}

TEST(EventPartition, TheSameTriggerOnTwoPeersGivesOneIncident) {
  for (const bool next_minute : {false, true}) {
    SCOPED_TRACE(next_minute);
    Desk desk;
    desk.split_off(2);
    desk.cluster.pass(std::chrono::ceil<std::chrono::milliseconds>(
        std::chrono::ceil<std::chrono::minutes>(desk.now()) - desk.now()));
    EXPECT_EQ(trigger_key(desk, "Disk"), "opened");
    desk.run(next_minute ? 60s : 5s);
    EXPECT_EQ(trigger_key(desk, "Disk", 2), "opened");
    EXPECT_EQ(desk.only(0).name == desk.only(2).name, !next_minute);
    desk.rejoin();
    EXPECT_EQ(trigger_key(desk, "Disk", 1), "repeated");
    resolve_key(desk, "Disk", 2);
    EXPECT_EQ(fired_and_resolved(desk.only(1)), next_minute ? std::pair(2, 2) : std::pair(1, 1));
    EXPECT_EQ(desk.only(1).conflicts, 0U);
  }
}

TEST(EventPartition, AResolutionOnTheOtherSideStopsThePage) {
  Pager team;
  team.split_off(2);
  trigger_key(team, "Disk");
  team.wait(2s);
  EXPECT_EQ(resolve_key(team, "Disk", 2), "unmatched");
  team.cluster.heal();
  team.wait(90s);
  EXPECT_EQ(fired_and_resolved(team.only(2)), std::pair(1, 1));
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(EventPartition, ATriggerThatMissedTheResolutionIsReportedAndPagedAgain) {
  for (const bool person_resolves : {false, true}) {
    SCOPED_TRACE(person_resolves);
    Pager team;
    trigger_key(team, "Disk");
    team.wait(2s);
    team.open("POST", team.last("ntfy").link());
    team.wait(2s);
    team.split_off(2);
    resolve_key(team, "Disk");
    if (person_resolves) team.command("resolve");
    EXPECT_EQ(trigger_key(team, "Disk", 2), "repeated");
    team.cluster.heal();
    team.wait(40s);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
    ASSERT_THAT(team.incidents(1), SizeIs(person_resolves ? 2 : 1));
    const SeenIncident open = team.incidents(1).back();
    EXPECT_EQ(std::tie(open.title, open.severity, open.resolved), std::tuple("Disk", "1", false));
    EXPECT_EQ(fired_and_resolved(open), person_resolves ? std::pair(1, 0) : std::pair(2, 1));
    EXPECT_EQ(trigger_key(team, "Disk", 1), "repeated");
    EXPECT_EQ(resolve_key(team, "Disk", 2), "updated");
  }
}

TEST(EventPartition, AHigherSeverityThatTheResolverDidNotSeeOpensAnotherIncident) {
  Desk desk;
  trigger_key(desk, "Disk", 0, "warning");
  desk.split_off(2);
  desk.command("resolve");
  desk.run(61s);
  trigger_key(desk, "Disk", 2);
  desk.rejoin();
  const SeenIncident incident = desk.incidents(1).back();
  EXPECT_EQ(std::tie(incident.severity, incident.resolved), std::tuple("1", false));
}

}  // namespace
}  // namespace tests::alerts
