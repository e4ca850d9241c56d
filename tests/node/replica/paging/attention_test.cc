// While an alert that should page fires, it is escalating, acknowledged, muted until a stated time,
// or loudly unattended, however its earlier pages have ended.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/alerts/events.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

using alerts::resolve_key;
using alerts::trigger_key;

const json kCritical{{"severity", "critical"}};

// Cy (U3) is the fallback.
json with_fallback(const std::string& more = "{}") {
  json file = json::parse(R"({"people": {"U3": {"contacts": [{"ntfy": "cy"}]}},
      "policies": {"managers": {"steps": [{"notify": [{"person": "U3"}], "wait": "1m"}]}},
      "safeguards": {"fallback": "managers", "repeat_after": "5m", "mute_after_resolve": "2m"}})");
  file.merge_patch(json::parse(more));
  return file;
}

TEST(Attention, AnAlertThatIsReportedAfterAResolutionPagesAfterTheMute) {
  for (const bool is_keyed : {false, true}) {
    SCOPED_TRACE(is_keyed);
    Pager team(with_fallback());
    const json alert = team.alert("web1", kCritical);
    const auto report = [&] {
      return is_keyed ? trigger_key(team, "Disk") : team.deliver({alert});
    };
    report();
    team.wait(1s);
    team.open("POST", team.last("ntfy").link());
    team.write("PATCH", "/incidents/" + team.only().name, {{"phase", "resolved"}});
    const crdt::WallTime resolved = team.now();
    team.wait(10s);
    EXPECT_THAT(team.attentions(), IsEmpty());
    EXPECT_EQ(report(), is_keyed ? "opened" : "repeated");
    const json muted = team.read("/alerts?state=firing")["alerts"].at(0);
    EXPECT_EQ(muted["attention"], "muted");
    EXPECT_EQ(muted["attention_by"]["id"], "@operator");
    EXPECT_EQ(muted["attention_until"], slack::timestamp_text(resolved + 2min));
    team.wait(105s);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
    team.wait(8s);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
    ASSERT_THAT(team.incidents(), SizeIs(2));
    EXPECT_EQ(team.read("/alerts")["alerts"].at(0)["incident"], team.incidents().back().name);
    EXPECT_EQ(report(), "repeated");
    is_keyed ? resolve_key(team, "Disk") : team.deliver({team.ended(alert)});
    team.wait(3min);
    EXPECT_THAT(team.received(), SizeIs(2));
    EXPECT_EQ(team.incidents().back().mentions("as resolved"), 1);
  }
}

TEST(Attention, AnAlertThatIsReportedOnlyOnceStaysClosed) {
  Pager team(with_fallback());
  trigger_key(team, "Disk");
  team.wait(1s);
  team.write("PATCH", "/incidents/" + team.only().name, {{"phase", "resolved"}, {"confirm", true}});
  team.wait(4min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.read("/alerts?state=closed")["alerts"], SizeIs(1));
}

TEST(Attention, AHeartbeatThatIsStillMissingPagesAgainAfterAResolution) {
  Pager team(with_fallback(R"({"heartbeats": {"backup": {"every": "10s", "grace": "1s",
                                                         "severity": "critical"}}})"));
  team.wait(20s);
  team.write("PATCH", "/incidents/" + team.only().name, {{"phase", "resolved"}, {"confirm", true}});
  team.wait(115s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.wait(10s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  EXPECT_THAT(team.incidents(), SizeIs(2));
}

TEST(Attention, CorrectingTheSeverityOfAMissingHeartbeatPages) {
  Pager team(json::parse(R"({"heartbeats": {"backup": {"every": "10s", "grace": "1s"}}})"));
  team.wait(20s);
  team.apply(json::parse(R"({"heartbeats":
      {"backup": {"every": "10s", "grace": "1s", "severity": "critical"}}})"));
  team.wait(15s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
}

TEST(Attention, UndoingAResolutionContinuesTheEscalation) {
  for (const char* command : {"undo", "reopen"}) {
    SCOPED_TRACE(command);
    Pager team;
    const json alert = team.alert("web1", kCritical);
    team.deliver({alert});
    team.wait(65s);
    const std::string commands = "/incidents/" + team.only().name + "/commands";
    team.write("POST", commands, {{"text", "resolve"}, {"confirm", true}});
    team.deliver({alert}, 1);
    team.wait(5s);
    team.write("POST", commands, {{"text", command}});
    team.wait(2s);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy bob"));
    EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
  }
}

TEST(Attention, ReopeningContinuesThePageOfAPerson) {
  Pager team(with_fallback());
  team.slack.users().add({"U5", "Eve"});
  team.ir("page checkout", "U5");
  team.wait(1s);
  team.ir("resolve");
  team.wait(3min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.ir("reopen");
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(Attention, ArchivingTheChannelEndsNoPage) {
  Pager team;
  const std::string incident = team.fire();
  team.wait(10s);
  team.slack.events().push(team.now(),
                           {{"type", "channel_archive"}, {"channel", team.only().channel}});
  team.run(2s);
  team.wait(55s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  for (const char* text : {"ack", "resolve", "reopen", "page checkout"})
    team.write("POST", incident + "/commands", {{"text", text}});
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy ann"));
}

TEST(Attention, AnUnansweredPolicyIsLoudAndRunsAgain) {
  Pager team(with_fallback(R"({"settings": {"announcements": "CNEWS"}})"));
  team.fire();
  team.wait(125s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy cy"));
  EXPECT_THAT(team.attentions(), ElementsAre("unattended"));
  EXPECT_THAT(team.metrics(1), HasSubstr("muster_alerts_unattended 1"));
  EXPECT_THAT(team.warning("unattended-alerts"), HasSubstr("1 firing alert is unattended"));
  EXPECT_THAT(team.posts("link", "CNEWS"), ElementsAre(HasSubstr("unattended")));
  EXPECT_THAT(team.calls,
              Contains(testing::Field(&node::ApiCall::body, HasSubstr("reply_broadcast"))));
  EXPECT_THAT(team.boards(team.only().channel),
              ElementsAre(AllOf(HasSubstr("HighErrorRate on web1"), HasSubstr("unattended"),
                                HasSubstr("Paging <@U3>"))));
  team.requests.clear();
  team.wait(290s);
  EXPECT_THAT(team.received(), IsEmpty());
  team.wait(130s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy cy"));
  team.open("POST", team.last("ntfy").link());
  team.wait(2s);
  EXPECT_THAT(team.attentions(), ElementsAre("acknowledged"));
  EXPECT_THAT(team.metrics(), HasSubstr("muster_alerts_unattended 0"));
}

TEST(Attention, AnUnattendedAlertSurvivesARestartAndCanBeLeftUnrepeated) {
  Pager team(json::parse(R"({"safeguards": {"repeat_after": "Never"}})"));
  team.fire();
  team.wait(125s);
  team.stop_until(team.now() + 10h);
  team.wait(5s);
  EXPECT_THAT(team.received(), SizeIs(2));
  EXPECT_THAT(team.metrics(), HasSubstr("muster_alerts_unattended 1"));
  team.apply(json::parse(R"({"safeguards": {}})"));
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy ann"));
}

TEST(Attention, AnAlertThatFiresAgainWithItsOldStartPages) {
  Pager team;
  const json alert = team.alert("web1", kCritical);
  team.deliver({alert});
  team.wait(2s);
  team.open("POST", team.last("ntfy").link());
  team.deliver({team.ended(alert)});
  EXPECT_EQ(team.deliver({alert}), "updated");
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  team.deliver({team.ended(alert)});
  EXPECT_THAT(team.attentions(), IsEmpty());
}

TEST(Attention, AnAcknowledgementTimesOutWhateverTheGroupsOtherAlertsDo) {
  Pager team({{"policies", {{"checkout", {{"ack_timeout", "10s"}}}}}});
  const json one = team.alert("one", kCritical);
  team.deliver({one});
  team.wait(1s);
  team.open("POST", team.last("ntfy").link());
  const json two = team.alert("two", kCritical);
  team.deliver({one, two});
  team.wait(1s);
  team.deliver({one, team.ended(two)});
  team.wait(10s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann", "ntfy ann"));
  EXPECT_THAT(team.last("ntfy").fields.value("title", ""), HasSubstr("on one"));
}

TEST(Attention, AFlappingAlertReachesTheNextStepWhenThatIsDue) {
  const app::OnePeer one_peer;
  for (const auto pause : {5s, 100s}) {
    SCOPED_TRACE(pause.count());
    Pager team;
    for (int flap = 1; flap <= 5; ++flap) {
      trigger_key(team, "Disk");
      team.wait(10s);
      resolve_key(team, "Disk");
      team.wait(pause);
      if (flap <= 2) {
        EXPECT_EQ(std::ranges::contains(team.received(), "ntfy bob"), flap == 2 && pause == 100s);
      }
    }
    EXPECT_THAT(team.received(), Contains("ntfy bob"));
  }
}

TEST(Attention, WhoeverComesOnCallAfterAGapIsPagedAtOnce) {
  Pager team(with_fallback(R"({"schedules": {"primary": {"layers": []}}})"));
  const json shift{{"user", "U2"},
                   {"start", slack::timestamp_text(team.now() + 100s)},
                   {"end", slack::timestamp_text(team.now() + 10h)}};
  team.apply({{"schedules", {{"primary", {{"layers", json::array()}, {"overrides", {shift}}}}}},
              {"policies", {{"checkout", json::parse(R"({"repeat": 3,
                  "steps": [{"notify": [{"schedule": "primary"}], "wait": "1h"}]})")}}}});
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy cy"));
  EXPECT_THAT(team.attentions(), ElementsAre("unattended"));
  team.wait(100s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy cy", "ntfy bob"));
}

TEST(Attention, WhoeverFollowsAPersonWhoHasLeftIsPagedAtOnce) {
  Pager team(with_fallback());
  const auto shift = [&](const char* user, std::chrono::seconds start, std::chrono::seconds end) {
    return json{{"user", user},
                {"start", slack::timestamp_text(team.now() + start)},
                {"end", slack::timestamp_text(team.now() + end)}};
  };
  const json shifts{shift("U1", -1h, 100s), shift("U2", 100s, 10h)};
  team.apply({{"schedules", {{"primary", {{"layers", json::array()}, {"overrides", shifts}}}}},
              {"policies", {{"checkout", json::parse(R"({
                  "steps": [{"notify": [{"schedule": "primary"}], "wait": "1m"}]})")}}}});
  team.fire();
  team.wait(5s);
  team.apply({{"people", {{"U1", {{"deactivated", slack::timestamp_text(team.now())}}}}}});
  team.wait(80s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy cy"));
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy cy", "ntfy bob"));
}

TEST(Attention, SomeoneWhoTakesAnEmptyPlaceRingsAtOnceAndDoesNotDelayTheFallback) {
  Pager team(with_fallback());
  const json shift{{"user", "U1"},
                   {"start", slack::timestamp_text(team.now() + 30s)},
                   {"end", slack::timestamp_text(team.now() + 10h)}};
  team.apply({{"schedules", {{"primary", {{"layers", json::array()}, {"overrides", {shift}}}}}},
              {"policies", {{"checkout", json::parse(R"({"steps": [
                  {"notify": [{"schedule": "primary"}]},
                  {"notify": [{"person": "U2"}], "wait": "1m"}]})")}}}});
  team.fire();
  team.wait(35s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob", "ntfy ann"));
  team.wait(30s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob", "ntfy ann", "ntfy cy"));
}

TEST(Attention, AClockThatWasTwoDaysAheadDelaysNoStepAndNoRepetition) {
  Pager team(json::parse(R"({"safeguards": {"repeat_after": "1m"}})"));
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, 48h);
  team.wait(10s);
  team.fire();
  team.wait(5s);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, 0s);
  team.wait(60s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  team.wait(125s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy ann"));
}

TEST(Attention, ASnoozeEndsOnTimeWhenTheClocksJumpPastIt) {
  Pager team;
  team.fire();
  team.wait(2s);
  team.write("POST", "/people/U1/commands", {{"text", "snooze 4h"}});
  team.wait(130s);
  EXPECT_THAT(team.attentions(), ElementsAre("muted"));
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, 4h);
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
}

TEST(Attention, ARunningPageOutlivesItsPolicyAndAnAnswerOutlivesARename) {
  Pager team;
  team.fire();
  team.wait(5s);
  team.apply(json::parse(R"({"policies": {"checkout": null,
      "shop": {"steps": [{"notify": [{"person": "U1"}]}]}},
      "alerts": {"rules": [{"page": "shop"}]}})"));
  team.wait(1min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  team.open("POST", team.last("ntfy").link());
  team.wait(2min);
  EXPECT_THAT(team.received(), SizeIs(2));
  EXPECT_THAT(team.attentions(), ElementsAre("acknowledged"));
}

TEST(Attention, APeerThatReturnsAfterAWeekWaitsForItsPeersAndThenSendsOneMessage) {
  for (const bool is_linked : {true, false}) {
    SCOPED_TRACE(is_linked);
    Pager team({{"policies", {{"checkout", {{"repeat", 3}}}}}});
    const json alert = team.alert("web1", kCritical);
    team.deliver({alert});
    team.wait(2s);
    team.cluster.crash(2);
    team.deliver({team.ended(alert)});
    team.stop_until(team.now() + 7 * 24h, 2);
    team.cluster.cut(2, 0);
    team.cluster.cut(2, 1);
    team.cluster.start(2);
    team.wait(10s);
    if (is_linked) team.cluster.heal();
    team.wait(45s);
    ASSERT_THAT(team.received(), SizeIs(is_linked ? 1 : 2));
    if (is_linked) continue;
    EXPECT_THAT(team.last("ntfy").fields.value("message", ""), HasSubstr("This began 7 d"));
  }
}

TEST(RouteToNobody, IsALastingProblemPagesTheFallbackAndPagesOnceRepaired) {
  Pager team(with_fallback(R"({"alerts": {"rules": [{"page": "chekout"}]}})"));
  EXPECT_THAT(team.warning("route-to-nobody"),
              AllOf(HasSubstr("chekout (alerts.rules[0])"), HasSubstr("no such policy")));
  const json body{{"groupKey", "g"}, {"alerts", {team.alert("web1", kCritical)}}};
  const json tried = team.write("POST", "/alert-rules/test", body)["alerts"][0];
  EXPECT_EQ(tried["page"], "managers");
  EXPECT_THAT(tried["problems"].dump(), HasSubstr("chekout reaches nobody"));
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy cy"));
  team.apply(json::parse(R"({"alerts": {"rules": [{"page": "checkout"}]}})"));
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy cy", "ntfy ann"));
  EXPECT_EQ(team.warning("route-to-nobody"), "");
  EXPECT_THAT(team.apply(json::parse(R"({"policies": {"checkout": null}})"))["warnings"].dump(),
              HasSubstr("no such policy"));
}

TEST(RouteToNobody, RulesThatNoLongerPageAreReported) {
  Pager team;
  const json rules = json::parse(R"({"alerts": {"rules": [{"match": {"heartbeat": "*"}}]}})");
  EXPECT_THAT(team.apply(rules)["warnings"].dump(), HasSubstr("critical alerts do not page"));
  EXPECT_THAT(team.doctor("severity-pages-nobody"), HasSubstr("SEV1, SEV2"));
}

TEST(RouteToNobody, TheFallbackTakesACriticalAlertThatAnEarlierRuleHides) {
  Pager team(with_fallback());
  const json rules = json::parse(R"({"alerts": {"rules": [{"match": {"service": "db-*"}},
      {"match": {"severity": "critical"}, "page": "checkout"}]}})");
  EXPECT_THAT(team.apply(rules)["warnings"].dump(), HasSubstr("rules[0] has no `page`"));
  team.fire("quiet", 0, {{"service", "db-1"}, {"severity", "warning"}});
  team.fire("db", 0, {{"service", "db-1"}});
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy cy"));
  EXPECT_THAT(team.attentions(), UnorderedElementsAre("unattended", ""));
  team.wait(6min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy cy", "ntfy cy"));
}

TEST(RouteToNobody, TheFallbackIsPagedWhenThePersonOnCallHasLeft) {
  Pager team(with_fallback(R"({"people": {"U1": {"deactivated": "2020-01-01T00:00:00Z"}},
      "schedules": {"primary": {"layers":
          [{"start": "2020-01-01T00:00", "period": {"weeks": 1}, "participants": ["U1"]}]}},
      "policies": {"checkout": {"steps": [{"notify": [{"schedule": "primary"}]}]}}})"));
  team.fire();
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy cy"));
  EXPECT_THAT(team.warning("route-to-nobody"), HasSubstr("anyone to notify now"));
}

TEST(RouteToNobody, TheFirstSeverityPagesForEverySource) {
  Pager team(json::parse(R"({"alerts": {"rules": []}, "settings": {"severities":
      [{"name": "1", "label": "SEV1", "page": "checkout"}, {"name": "2", "label": "SEV2"}]}})"));
  for (const char* word : {"critical", "P1", "Disaster", "error"}) trigger_key(team, word, 0, word);
  team.wait(2s);
  EXPECT_THAT(team.attentions(),
              UnorderedElementsAre("escalating", "escalating", "escalating", "unattended"));
}

TEST(Safeguards, MistakesAreRefusedWithTheirCause) {
  Pager team;
  const std::pair<const char*, const char*> cases[]{
      {R"({"repeat_after": "0s"})", "repeat_after"},
      {R"({"mute_after_resolve": "never"})", "mute_after_resolve"},
      {R"({"fallbak": "managers"})", "fallback"},
      {R"({"fallback": "U012AB3CD"})", "put the person into a policy"},
      {R"({"fallback": ["a"]})", "fallback"}};
  for (const auto& [section, error] : cases) {
    const api::Answer answer = team.call("POST", "//apply", {{"safeguards", json::parse(section)}});
    EXPECT_EQ(answer.status, 400) << section;
    EXPECT_THAT(answer.body.value("error", ""), HasSubstr(error));
  }
  EXPECT_THAT(team.apply({{"safeguards", {{"fallback", "nobody"}}}})["warnings"].dump(),
              HasSubstr("safeguards.fallback"));
}

}  // namespace
}  // namespace tests::paging
