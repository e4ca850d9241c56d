// Routes with hours and services, groups of alerts, and the next person of a rotation.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(ServiceRoutes, AnAlertKeepsTheRouteOfTheTimeAtWhichItBegan) {
  Shop team;
  const auto clock = [&](auto later) {
    return slack::timestamp_text(team.now() + later).substr(11, 5);
  };
  json service = json::parse(R"({"policy": "checkout", "routes": [{"policy": "managers"}]})");
  service["routes"][0]["hours"] = {{"zone", "UTC"}, {"from", clock(-1h)}, {"to", clock(1min)}};
  team.apply({{"services", {{"shop", service}}}});
  team.trigger("Day");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.say("Day", "ack");
  team.wait(1min);
  team.trigger("Day");
  EXPECT_THAT(team.news(), IsEmpty());
  team.trigger("Night");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  service["routes"].push_back({{"match", json::object()}, {"notify", false}});
  EXPECT_THAT(team.call("POST", "//apply", {{"services", {{"shop", service}}}}).reply.body,
              HasSubstr("would stay silent"));
}

TEST(ServiceRoutes, PassAlertsOnCloseMinorOnesAndSilenceMajorOnesOnlyIfConfirmed) {
  Shop team(R"({"services": {"office": {"policy": "managers", "urgent": []}, "shop": {"routes": [
{"match": {"alertname": "Printer"}, "service": "office"},
{"match": {"severity": "info"}, "close_after": "5s"},
{"match": {}, "notify": false, "confirmed": false}]}}})");
  team.trigger("Printer", "");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  EXPECT_EQ(team.listed("Printer")["urgent"], false);
  team.trigger("Minor", "warning");
  EXPECT_THAT(team.news(), IsEmpty());
  team.trigger("Major", "error");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.trigger("Note", "info");
  team.wait(40s);
  EXPECT_EQ(team.listed("Note")["state"], "closed");
  EXPECT_EQ(team.listed("Minor")["state"], "firing");
}

TEST(ServiceRoutes, AnotherServiceSilencesNothingThatTheRouteMayNot) {
  Shop team(R"({"services": {"new": {"policy": "managers", "trial": true},
"quiet": {"policy": "managers", "routes": [{"match": {}, "notify": false}]}, "shop": {"routes": [
{"match": {"alertname": "Timed"}, "hours": {"zone": "UTC", "from": "00:00", "to": "24:00"},
 "service": "quiet"}, {"match": {}, "service": "new"}]}}})");
  team.trigger("Timed", "error");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.send_body("Unreadable");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(ServiceRoutes, ASilenceNamesTheServiceThatIsOnTrial) {
  Shop team(R"({"services": {"office": {"policy": "managers"},
"shop": {"trial": true, "routes": [{"match": {}, "service": "office"}]}}})");
  team.trigger("Printer", "error");
  EXPECT_EQ(team.listed("Printer")["silence"]["by"]["id"], "services/shop");
}

TEST(ServiceRoutes, TheirExpressionsShareABudget) {
  Shop team;
  const auto apply = [&](const std::string& regex) {
    json service{{"policy", "checkout"}};
    for (int i = 0; i < 100; ++i)
      service["routes"].push_back(
          {{"match", {{"host", {{"regex", regex}}}}}, {"policy", "managers"}});
    return team.call("POST", "//apply?dry_run=true", {{"services", {{"shop", service}}}});
  };
  EXPECT_EQ(apply(R"(.*(db|web)-\d{1,3}\..*)").status, 200);
  EXPECT_EQ(apply("db-[^.]{1,30}").status, 200);
  EXPECT_EQ(apply(".*a.{99}1|" + std::string(400, 'x')).status, 400);
  for (const char* regex : {R"(\pL{8}1)", ".*a.{200}1"})
    EXPECT_THAT(apply(regex).reply.body, HasSubstr("too slow"));
}

TEST(ServiceGroups, ALinkNamesTheAlertsOfEveryPageThatItAnswers) {
  Shop team(R"({"services": {"shop": {"group_by": [], "group_interval": "1s"}}})");
  for (const char* name : {"First", "Second", "Third"}) {
    team.trigger(name, "critical");
    team.wait(2s);
  }
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body,
              AllOf(HasSubstr("First"), HasSubstr("Second"), HasSubstr("Third")));
}

TEST(ServiceGroups, ShareAnIncidentAndLaterAlertsShareAPage) {
  Shop team(R"({"services": {"shop": {"group_by": "site", "group_interval": "20s"}}})");
  std::size_t peer = 0;
  for (const char* name : {"First", "Second", "Third"}) {
    team.write("POST", "/alerts/generic",
               {{"title", name}, {"key", name}, {"severity", "critical"}, {"labels", "site:a"}},
               {team.token, peer++});
    team.wait(1s);
  }
  EXPECT_THAT(team.incidents(), SizeIs(1));
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.listed("Third")["silence"]["reason"], "delay");
  team.say("First", "ack");
  team.wait(20s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").text(), AllOf(HasSubstr("Second"), HasSubstr("Third")));
  team.send_body(R"({"title": "Elsewhere", "severity": "critical", "labels": "site:b"})");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.incidents(), SizeIs(2));
  team.recover("First");
  EXPECT_EQ(team.listed("Second")["state"], "firing");
}

TEST(ServiceGroups, NothingWaitsForALesserAlertOrForOneThatHasEnded) {
  Shop team(R"({"services": {"shop": {"group_by": []}}})");
  team.trigger("Minor", "warning");
  team.trigger("Major");
  team.recover("Major");
  team.trigger("Next");
  EXPECT_THAT(team.news(), SizeIs(3));
}

TEST(ApiNextPerson, IsSomeoneWhoIsPresentAndNotOnCall) {
  Shop team(R"({"schedules": {"rota": {"layers": [{"start": "2026-01-01T00:00",
"period": {"months": 12}, "participants": ["U1", "U1", null, "U2", "U3"]}]}},
"policies": {"checkout": {"steps": [{"notify": [{"schedule": "rota"}], "wait": "5s"},
{"notify": [{"next": "rota"}]}]}}})");
  team.trigger("Disk");
  team.wait(6s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("You are backup for rota"));
  EXPECT_EQ(team.read("/policies")["policies"][0]["steps"][1]["next"], json{"rota"});
  const auto next = [&] { return team.read("/schedules/rota?next=true")["shifts"][0]["people"]; };
  team.apply({{"people", {{"U2", {{"deactivated", "2026-01-02T00:00:00Z"}}}}}});
  EXPECT_EQ(next(), json{"U3"});
}

}  // namespace
}  // namespace tests::paging
