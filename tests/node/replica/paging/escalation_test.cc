// What starts a page, how it escalates, and what ends it.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

TEST(Escalation, NotifiesEachStepOnceAndRepeatsUntilThePolicyEnds) {
  Pager team({{"policies", {{"checkout", {{"repeat", 1}}}}}});
  const std::string incident = team.fire();
  team.wait(200ms);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.wait(59s);
  EXPECT_THAT(team.received(), SizeIs(1));
  team.wait(4min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.posts("page", "DU1"), SizeIs(2));
  EXPECT_EQ(team.read(incident)["pages"][0]["state"], "unanswered");
  const alerts::SeenIncident seen = team.only();
  EXPECT_EQ(seen.mentions("paged checkout"), 1);
  EXPECT_EQ(seen.mentions("sent <@U1> a page by ntfy"), 2);
  EXPECT_EQ(seen.mentions("nobody has acknowledged"), 1);
}

TEST(Escalation, EndsOnEveryPeerWhenAcknowledgedOrResolved) {
  for (const std::string command : {"ack", "resolve"}) {
    SCOPED_TRACE(command);
    Pager team;
    const std::string incident = team.fire();
    team.wait(1s);
    team.write("POST", incident + "/commands", {{"text", command}, {"confirm", true}}, {.peer = 2});
    team.wait(10s);
    team.wait(3min);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
    EXPECT_THAT(
        team.last("withdrawal").call.url,
        "https://ntfy.test/ann/" + team.last("ntfy").fields.value("sequence_id", "") + "/clear");
    EXPECT_EQ(team.read(incident, {.peer = 1})["pages"][0]["state"],
              command == "ack" ? "acknowledged" : "stopped");
  }
}

TEST(Escalation, EndsWithItsAlertAndStartsAgainForANewOne) {
  Pager team;
  const json first = team.alert("web1", {{"severity", "critical"}});
  team.deliver({first});
  team.wait(5s);
  team.deliver({team.ended(first)});
  team.wait(3min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  team.deliver({team.alert("web1", {{"severity", "critical"}})});
  team.wait(1s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann", "ntfy bob"));
}

TEST(Escalation, ACriticalAlertPagesWhenItJoinsAWarningOrAStorm) {
  Pager team({{"alerts", {{"storm", {{"max_incidents", 2}, {"minutes", 10}}}}}});
  const json warning = team.alert("web1", {{"severity", "warning"}});
  team.deliver({warning});
  for (const char* group : {"a", "b", "c"}) team.deliver({warning}, 0, group);
  team.wait(1s);
  EXPECT_THAT(team.received(), IsEmpty());
  team.deliver({warning, team.alert("web2", {{"severity", "critical"}})});
  team.wait(1s);
  EXPECT_THAT(team.received(), SizeIs(1));
  team.fire("during the storm");
  team.wait(1s);
  EXPECT_THAT(team.received(), SizeIs(2));
}

TEST(Escalation, SkipsAStepWithNobodyAtOnceAndSaysSo) {
  Pager team(json::parse(R"({
    "schedules": {"empty": {"layers": []}},
    "policies": {"checkout": {"steps": [{"notify": [{"schedule": "empty"}], "wait": "10m"},
                                        {"notify": [{"person": "U2"}]}]}}})"));
  team.fire();
  team.wait(500ms);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  EXPECT_EQ(team.only().mentions("nobody is on call for empty"), 1);
}

TEST(Escalation, DoesNotWaitOutAStepThatReachedNobody) {
  Pager team(json::parse(R"({"people": {"U1": {"contacts": []}}})"));
  team.outage = true;
  team.fire();
  team.wait(7s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  EXPECT_EQ(team.only().mentions("could not page <@U1> by slack"), 1);
}

TEST(Escalation, APersonsLaterContactsGoOnAfterTheNextStepHasBegun) {
  Pager team(json::parse(R"({"people": {"U1": {"contacts":
      [{"ntfy": "ann"}, {"email": "ann@example.com", "after": "90s"}]}}})"));
  team.fire();
  team.wait(89s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "email ann@example.com"));
}

TEST(Escalation, EachStepAsksTheScheduleForItsOwnTime) {
  Pager team(json::parse(R"({
    "schedules": {"primary": {"layers":
        [{"start": "2020-01-01T00:00", "period": {"weeks": 1}, "participants": ["U1"]}]}},
    "policies": {"checkout": {"steps": [{"notify": [{"schedule": "primary"}], "wait": "1m"}],
                              "repeat": 1}},
    "alerts": {"rules": [{"match": {"severity": "critical"}, "page": "checkout",
                          "lead": {"schedule": "primary"}}]}})"));
  team.fire();
  team.wait(10s);
  EXPECT_EQ(team.only().lead, "U1");
  EXPECT_THAT(team.ir("oncall take 2h", "U2"), HasSubstr("Done"));
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  team.wait(1min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob", "ntfy bob"));
}

TEST(Escalation, AnAcknowledgementTimesOutAndSoDoesASecondOneThroughTheSameLink) {
  Pager team({{"policies", {{"checkout", {{"ack_timeout", "5m"}}}}}});
  team.fire();
  team.wait(1s);
  const std::string link = team.last("ntfy").link();
  team.open("POST", link);
  team.wait(5min + 1s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  team.open("POST", link);
  team.wait(4min);
  EXPECT_THAT(team.received(), SizeIs(2));
  team.wait(2min + 5s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann", "ntfy ann", "ntfy bob"));
}

TEST(Escalation, StartsFromACommandASeverityOrAPlaybook) {
  Pager team(json::parse(R"({
    "settings": {"severities": [{"name": "1", "label": "SEV1", "page": "checkout"}]},
    "playbooks": {"database": {"tasks": ["Look"], "page": "checkout"}}})"));
  team.ir("page <@U2|bob> the disk is full");
  team.wait(1s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  EXPECT_THAT(team.last("ntfy").fields.value("message", ""), HasSubstr("the disk is full"));
  for (const char* command : {"page checkout", "sev1", "playbook database"}) {
    SCOPED_TRACE(command);
    team.ir("ack");
    team.wait(1s);
    team.requests.clear();
    team.ir(command, "U2");
    team.wait(1s);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  }
}

TEST(Escalation, PageLoadsSlowlyStaysATask) {
  Pager team;
  team.ir("page loads slowly");
  team.wait(1s);
  EXPECT_EQ(team.read("/incidents/T1/C1/tasks")["tasks"][0]["text"], "page loads slowly");
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Escalation, ANearMissOfACommandGetsAQuestionAndAddsNoTask) {
  Pager team({{"schedules", {{"primary", {{"layers", json::array()}}}}}});
  team.ir("declare Checkout is down");
  for (const char* text : {"page anne", "page payments", "page rob please", "page chekout: help"}) {
    EXPECT_THAT(team.ir(text), HasSubstr("Whom should I page?")) << text;
  }
  for (const char* text : {"ack, looking", "ack 1234"}) {
    EXPECT_THAT(team.ir(text), HasSubstr("Do you want to acknowledge")) << text;
  }
  for (const char* text : {"on call", "who is on call?", "who's oncall"}) {
    EXPECT_THAT(team.ir(text), HasSubstr("primary")) << text;
  }
  EXPECT_THAT(team.ir("oncall primray"), HasSubstr("There is no schedule"));
  EXPECT_THAT(team.ir("page primary"), HasSubstr("Nobody is on call for primary"));
  EXPECT_THAT(team.read("/incidents/T1/C1/tasks")["tasks"], IsEmpty());
  team.ir("page <@U2|bob> and checkout", "U3");
  team.wait(1s);
  EXPECT_THAT(team.received(), UnorderedElementsAre("ntfy ann", "ntfy bob"));
}

TEST(Escalation, BundlesThePagesOfAStormAndCapsTexts) {
  Pager team(json::parse(R"({
    "people": {"U1": {"contacts": [{"ntfy": "ann"}, {"sms": "+15005550001"}]}},
    "policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "1h"}]}},
    "alerts": {"storm": {"max_incidents": 100, "minutes": 1}}})"));
  std::vector<std::string> incidents;
  for (int i = 0; i < 30; ++i) {
    incidents.push_back(team.fire("group " + std::to_string(i)));
    team.wait(300ms);
  }
  team.wait(20s);
  EXPECT_LE(std::ranges::count(team.received(), "ntfy ann"), 8);
  EXPECT_EQ(std::ranges::count(team.received(), "sms +15005550001"), 5);
  for (const Request& request : std::vector(team.requests)) {
    if (request.channel == "ntfy") team.open("POST", request.link());
  }
  for (const std::string& incident : incidents) {
    EXPECT_EQ(team.read(incident)["pages"][0]["state"], "acknowledged");
  }
  team.fire("over the cap");
  team.wait(15min);
  EXPECT_EQ(std::ranges::count(team.received(), "sms +15005550001"), 6);
}

}  // namespace
}  // namespace tests::paging
