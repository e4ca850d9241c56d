// Every output has the same names and times, and every input takes them.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

class NamedShop : public Shop {
 public:
  NamedShop() {
    apply(json::parse(R"({
      "people": {
        "priya-nair": {"name": "Priya Nair", "zone": "Europe/Berlin",
                       "contacts": [{"ntfy": "priya"}]},
        "maria-keller": {"name": "Maria Keller", "contacts": [{"ntfy": "maria"}]},
        "maria-rossi": {"name": "Maria Rossi", "contacts": [{"ntfy": "rossi"}]}},
      "teams": {"pay": {"name": "Team Payments", "members": ["Priya Nair"]}},
      "schedules": {"first": {"name": "Payments Primary", "zone": "UTC", "layers": [
        {"participants": ["priya-nair"], "start": "2026-01-05T09:00", "period": "1w"}]}},
      "policies": {"steps": {"name": "Payments Escalation",
                             "steps": [{"notify": [{"schedule": "first"}], "wait": "5m"}]}},
      "services": {"shop": {"name": "Checkout API", "policy": "steps", "team": "pay"}}})"));
    wait(2s);
    as_ann.who = sign_in_from_slack("U1");
  }

  json run(const std::string& incident, const std::string& text, const api::Via& via) {
    return call("POST", incident + "/commands", {{"text", text}}, via).body;
  }

  api::Via as_ann;
};

TEST(ShownWords, APageAndItsHistoryNameEntriesAsTheyWereTyped) {
  NamedShop team;
  const std::string alert = team.write("POST", "/services/checkout%20api/test-alert", {})["alert"];
  team.wait(3s);
  EXPECT_THAT(team.last("ntfy").text(),
              AllOf(HasSubstr("Test alert for Checkout API"),
                    HasSubstr("on call for Payments Primary (step 1 of Payments Escalation)"),
                    testing::ContainsRegex("Since Mon 21 Sep 16:1. \\(Europe/Berlin\\)")));
  team.say("Test alert for Checkout API", "snooze 1h");
  EXPECT_THAT(team.read("/alerts/" + alert + "/history").dump(),
              AllOf(HasSubstr("belongs to the service Checkout API"),
                    HasSubstr("Step 1 of Payments Escalation chose Priya Nair"),
                    testing::ContainsRegex("snoozed it until Mon 21 Sep 2026 15:1. UTC")));
}

TEST(ShownWords, ATimelineAndAPostmortemNamePeopleAndEntries) {
  NamedShop team;
  const std::string incident = team.declare(
      {{"title", "Down"}, {"service", "Checkout API"}, {"lead", "maria keller"}}, team.as_ann);
  team.run(incident, "page Payments Escalation", team.as_ann);
  const auto has_names =
      AllOf(HasSubstr("for Checkout API"), HasSubstr("gave Maria Keller the lead"),
            HasSubstr("paged Payments Escalation"));
  EXPECT_THAT(team.read(incident + "/timeline").dump(), has_names);
  EXPECT_THAT(team.call("GET", incident + "/postmortem").reply.body, has_names);
}

TEST(ShownWords, ATokenIsNotShownAsThePersonWithItsName) {
  NamedShop team;
  const std::string incident =
      team.declare({{"title", "Down"}}, {.who = team.grant("priya-nair", "responder")});
  EXPECT_THAT(team.read(incident + "/timeline")["timeline"][0].value("text", ""),
              testing::StartsWith("@priya-nair declared"));
}

TEST(ShownWords, AHandleInAUsersTextStaysAsTyped) {
  NamedShop team;
  const std::string incident = team.declare({{"title", "Login @maria-rossi fails"}});
  team.run(incident, "note ran npm i @maria-rossi twice", team.as_ann);
  for (const std::string& text : {team.read(incident + "/timeline").dump(),
                                  team.call("GET", incident + "/postmortem").reply.body})
    EXPECT_THAT(text, AllOf(HasSubstr("rossi twice"), Not(HasSubstr("Maria Rossi"))));
}

TEST(ShownWords, AFirstNameIsCompletedForAPersonButNotForAToken) {
  NamedShop team;
  const std::string incident = team.declare({{"title", "Down"}});
  EXPECT_THAT(team.run(incident, "fix dns @priya", team.as_ann).value("reply", ""),
              AllOf(HasSubstr("Added #1"), HasSubstr("Priya Nair"), Not(HasSubstr("*"))));
  EXPECT_THAT(team.run(incident, "assign 1 @maria", team.as_ann).value("error", ""),
              HasSubstr("could be Maria Keller (maria-keller) or Maria Rossi (maria-rossi)"));
  team.run(incident, "assign 1 @Maria Rossi", team.as_ann);
  team.run(incident, "fix ntp @priya", {});
  const json tasks = team.read(incident)["tasks"];
  EXPECT_THAT(
      tasks[0]["assignees"].dump(),
      AllOf(HasSubstr("P-priya-nair"), HasSubstr("P-maria-rossi"), Not(HasSubstr("keller"))));
  EXPECT_EQ(tasks[1]["text"], "fix ntp @priya");
  EXPECT_THAT(tasks[1]["assignees"], IsEmpty());
}

TEST(ShownWords, TheApiPagesByAnyShownName) {
  NamedShop team;
  for (const char* name :
       {"Checkout API", "payments escalation", "PAYMENTS PRIMARY", "Team Payments", "Priya Nair"}) {
    team.write("POST", team.declare({{"title", name}}) + "/pages", {{"to", name}});
    team.wait(30s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy priya")) << name;
  }
  const std::string pages = team.declare({{"title", "Down"}}) + "/pages";
  EXPECT_EQ(team.call("POST", pages, {{"to", "priya"}}).status, 400);
  EXPECT_THAT(team.call("POST", pages, {{"to", "maria"}}, team.as_ann).body.value("error", ""),
              HasSubstr("could be Maria Keller"));
}

TEST(ShownWords, FiltersAndPathsTakeShownNames) {
  NamedShop team;
  team.trigger("Disk full", "critical");
  team.wait(5s);
  EXPECT_THAT(team.read("/alerts?service=Checkout+API")["alerts"], SizeIs(1));
  EXPECT_THAT(
      team.read("/firings?service=Checkout+API&team=Team+Payments&person=Priya+Nair")["firings"],
      SizeIs(1));
  EXPECT_THAT(team.titles("?service=Checkout+API"), SizeIs(1));
  EXPECT_EQ(team.read("/schedules/Payments%20Primary")["name"], "first");
  EXPECT_EQ(team.read("/policies/Checkout%20API/on-call")["steps"][0]["people"][0]["name"],
            "Priya Nair");
  EXPECT_EQ(team.call("GET", "/policies/Chekout/on-call").status, 404);
  const json window =
      team.write("POST", "/maintenance", {{"services", {"checkout api"}}, {"duration", "1h"}});
  EXPECT_EQ(window["services"], json{"shop"});
  EXPECT_EQ(window["scope"], "all alerts of Checkout API");
}

TEST(ShownWords, SlackTakesShownNamesAndTimes) {
  NamedShop team;
  team.ir("declare Down");
  EXPECT_THAT(team.ir("oncall Checkout API"),
              AllOf(HasSubstr("*Checkout API*"), HasSubstr("*Payments Primary*")));
  EXPECT_THAT(team.ir("started Mon 21 Sep 15:50 (Europe/Berlin)"),
              HasSubstr("|Mon 21 Sep 2026 13:50 UTC>"));
  EXPECT_THAT(team.ir("at Mon 21 Sep 15:50 (Mars)"), HasSubstr("no time zone Mars"));
  team.ir("page priya");
  team.wait(3s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy priya"));
}

TEST(ShownWords, AServicesTokenIsNamedAfterItsMonitor) {
  NamedShop team;
  EXPECT_THAT(
      team.write("POST", "/services/shop/tokens", {{"monitor", "grafana"}}).value("name", ""),
      testing::StartsWith("shop-grafana-"));
  EXPECT_EQ(team.call("POST", "/services/shop/tokens", {{"monitor", "a b"}}).status, 400);
}

}  // namespace
}  // namespace tests::paging
