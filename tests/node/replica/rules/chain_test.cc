// An escalation is one chain that ends in the fallback, and its rounds are routed when they begin.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

struct OneChain : testing::Test {
  void set_steps(const std::string& policy) {
    team.apply({{"policies", {{"checkout", json::parse(policy)}}}});
  }
  void take_ntfy_down() {
    team.fault = [](const Request& request) {
      return request.channel == "ntfy" ? std::optional(slack::HttpResult{503}) : std::nullopt;
    };
  }

  Shop team{R"({"safeguards": {"fallback": "managers", "repeat_after": "2m"}})"};
};

TEST_F(OneChain, TheFallbackDoesNotWaitForTheRoundsOfSomeoneWhoseTextsAreNotDelivered) {
  team.apply(ann_has(R"([{"sms": "+15005550001"}])"));
  set_steps(R"({"steps": [{"notify": [{"person": "U1"}], "wait": "10m"}], "repeat": 2})");
  team.trigger("Disk");
  EXPECT_THAT(team.news(), ElementsAre("sms +15005550001"));
  team.from_twilio(first_match(team.last("sms").fields["StatusCallback"], "https://page.test(.+)"),
                   {{"MessageStatus", "undelivered"}, {"ErrorCode", "30034"}});
  team.wait(3s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST_F(OneChain, DoesNotRunAheadToPeopleWhoDependOnTheSameFailedProvider) {
  set_steps(R"({"steps": [{"notify": [{"person": "U1"}], "wait": "15m"},
                          {"notify": [{"person": "U2"}], "wait": "15m"}]})");
  take_ntfy_down();
  team.trigger("Disk");
  team.wait(75s);
  team.fault = {};
  team.wait(40s);
  EXPECT_THAT(team.news(), AllOf(Contains("ntfy ann"), Not(Contains("ntfy bob"))));
}

TEST_F(OneChain, RunsAheadToSomeoneWithAnotherProvider) {
  team.apply({{"people", {{"U3", {{"contacts", {{{"sms", "+15005550003"}}}}}}}}});
  set_steps(R"({"steps": [{"notify": [{"person": "U1"}], "wait": "15m"}]})");
  take_ntfy_down();
  team.trigger("Disk");
  team.wait(35s);
  EXPECT_THAT(team.news(), Contains("sms +15005550003"));
}

TEST_F(OneChain, APersonsPageOfAServiceOrAPolicyHasTheFallbackAndOneRoundAndSaysWhy) {
  team.slack.users().add({"U5", "Eve"});
  for (const std::string target : {"shop", "checkout"}) {
    team.ir("page " + target + ": cannot pay", "U5");
    team.wait(6min);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob", "ntfy cy"));
    EXPECT_THAT(team.last("ntfy").fields.value("title", ""), HasSubstr("cannot pay"));
  }
}

TEST_F(OneChain, TheOperatorsAreTheFallbackUnlessThatIsTurnedOff) {
  team.apply(json::parse(R"({"safeguards": null, "people": {"olga":
      {"operator": true, "contacts": [{"ntfy": "olga"}]}}})"));
  team.trigger("Disk");
  team.wait(125s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob", "ntfy olga"));
  team.say("Disk", "ack");
  EXPECT_THAT(team.apply({{"safeguards", {{"fallback", "never"}}}}).dump(),
              Not(HasSubstr("no such")));
  team.trigger("Queue");
  team.wait(125s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST_F(OneChain, ARiseRingsWhoeverHasBeenPassedTheAlert) {
  team.trigger("Disk");
  team.say("Disk", "reassign managers");
  team.open("POST", team.last("ntfy").link());
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy cy"));
  team.trigger("Disk", "critical");
  team.wait(5s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST_F(OneChain, AFallToASeverityThatIsNotUrgentWakesNobodyElse) {
  team.trigger("Disk", "critical");
  team.trigger("Disk", "warning");
  team.wait(3min);
  EXPECT_THAT(team.news(), Not(Contains("ntfy bob")));
  EXPECT_EQ(team.listed("Disk")["silence"]["reason"], "not_urgent");
}

TEST_F(OneChain, TheLinkOfAnAlertThatIsBackStartsAWindowForItAlone) {
  const auto fire = [&](const char* key, const char* title, const char* severity = "error") {
    team.send_body(json{{"key", key}, {"title", title}, {"severity", severity}}.dump());
  };
  fire("first", "Disk*");
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body, Not(HasSubstr("do=hold")));
  team.recover("first");
  fire("first", "Disk*");
  const std::string link = team.last("ntfy").link();
  EXPECT_THAT(team.open("GET", link).body, HasSubstr("do=hold"));
  EXPECT_THAT(team.open("POST", link + "&do=hold", 1).body,
              AllOf(HasSubstr("window holds it"), Not(HasSubstr("do=hold")),
                    Not(HasSubstr("You are being paged"))));
  const auto attentions = [&] {
    std::multiset<std::string> all;
    for (const json& alert : team.read("/alerts")["alerts"])
      all.insert(alert.value("attention", ""));
    return all;
  };
  fire("second", "Disk*");
  fire("third", "Disk 2");
  EXPECT_THAT(attentions(), ElementsAre("escalating", "escalating", "muted"));
  fire("first", "Disk*", "critical");
  EXPECT_THAT(attentions(), ElementsAre("escalating", "escalating", "escalating"));
  EXPECT_THAT(team.last("ntfy").text(), Not(HasSubstr("Maintenance has ended")));
}

TEST_F(OneChain, AnOperatorWhoIsAwayRingsOnlyIfNobodyElseCanBeReached) {
  const json away{{{"start", "2020-01-01"}, {"end", "2090-01-01"}}};
  team.apply(
      {{"safeguards", json::object()},
       {"people",
        {{"U3",
          {{"operator", true}, {"away", away}, {"contacts", {{{"sms", "+15005550003"}}}}}}}}});
  set_steps(R"({"steps": [{"notify": [{"person": "U1"}], "wait": "1m"}]})");
  team.trigger("Disk");
  team.wait(3min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  take_ntfy_down();
  team.trigger("Queue");
  team.wait(2min);
  EXPECT_THAT(team.news(), Contains("sms +15005550003"));
}

TEST_F(OneChain, AFailedFallbackWakesNobodyWhoIsAwayIfThePolicyHasReachedSomeone) {
  const json away{{{"start", "2020-01-01"}, {"end", "2090-01-01"}}};
  team.apply({{"people", {{"U2", {{"away", away}, {"contacts", {{{"sms", "+15005550002"}}}}}}}}});
  set_steps(R"({"steps": [{"notify": [{"person": "U1"}, {"person": "U2"}], "wait": "1m"}]})");
  team.trigger("Disk");
  team.wait(50s);
  take_ntfy_down();
  team.wait(100s);
  EXPECT_THAT(team.news(), AllOf(Contains("ntfy ann"), Not(Contains("sms +15005550002"))));
}

TEST_F(OneChain, ThePreviewOfAPolicyHasTheDefaultFallbackInPlaceOfThoseWhoAreAway) {
  const json away{{{"start", "2020-01-01"}, {"end", "2090-01-01"}}};
  team.apply({{"safeguards", json::object()},
              {"people",
               {{"U1", {{"away", away}, {"contacts", {{{"ntfy", "ann"}}}}}},
                {"U3", {{"operator", true}, {"contacts", {{{"ntfy", "cy"}}}}}}}}});
  set_steps(R"({"steps": [{"notify": [{"person": "U1"}]}]})");
  const json preview = team.read("/policies/checkout/on-call");
  EXPECT_EQ(preview["fallback"], "Operators");
  EXPECT_THAT(preview["steps"][0]["people"], IsEmpty());
}

TEST_F(OneChain, EachOfTwoAlertsTriesEveryoneWhoTakesTurns) {
  set_steps(R"({"steps": [{"notify": [{"person": "U1"}, {"person": "U2"}], "take_turns": true,
                           "wait": "20s"}], "repeat": 2})");
  team.trigger("Disk");
  team.wait(5s);
  team.trigger("Queue");
  team.wait(25s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob", "ntfy bob", "ntfy ann"));
}

TEST_F(OneChain, NextTakesTheLayerBelowALayerOfOne) {
  team.apply(json::parse(R"({"schedules": {"rota": {"layers": [
      {"start": "2026-01-05T09:00", "period": "520 weeks", "participants": ["U1", "U2"]},
      {"start": "2026-01-05T09:00", "period": "1 week", "participants": ["U3"]}]}}})"));
  EXPECT_EQ(team.read("/schedules/rota?next=true")["shifts"][0]["people"], json{"U1"});
}

// The office, which is Cy, has the alerts until the next full hour.
struct OfficeHours : OneChain {
  OfficeHours() {
    const crdt::WallTime closes = std::chrono::ceil<std::chrono::hours>(team.now() + 1h);
    const auto clock_of = [](crdt::WallTime time) {
      return slack::timestamp_text(time).substr(11, 5);
    };
    const json hours{{"zone", "UTC"}, {"from", clock_of(closes - 8h)}, {"to", clock_of(closes)}};
    const json office{{"hours", hours}, {"policy", "managers"}};
    team.apply(
        {{"safeguards", {{"repeat_after", "1m"}}},
         {"services", {{"shop", {{"policy", "checkout"}, {"routes", json::array({office})}}}}}});
    team.stop_until(closes - 45s);
  }
};

TEST_F(OfficeHours, TheNextRoundGoesToWhoeverIsOnCallAndALateAnswerStillCounts) {
  team.trigger("Disk");
  const std::string link = team.last("ntfy").link();
  team.wait(110s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.wait(15s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.open("POST", link, 1);
  team.wait(70s);
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST_F(OfficeHours, AnAnswerHoldsWhenTheyEndAndItsEndPagesWhoeverIsOnCall) {
  team.trigger("Disk");
  team.say("Disk", "snooze 2m");
  team.wait(110s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.wait(15s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST_F(OneChain, AGroupWaitsOnlyAfterARealPageAndOnlyWithItsLabel) {
  team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"group_by", {"rack"}}}}}}});
  std::vector<json> rack;
  for (const char* host : {"a", "b", "c", "d", "e"})
    rack.push_back(team.alert(host, {{"rack", "4"}, {"severity", "error"}}));
  team.send_group(rack);
  EXPECT_THAT(team.news(), SizeIs(1));
  for (const char* title : {"Disk", "Queue"}) team.trigger(title);
  for (const json& alert : team.read("/alerts").value("alerts", json()))
    EXPECT_EQ(alert["attention"], "escalating");
}

TEST_F(OneChain, ThePreviewSaysWhichUnmutedAlertsPageAtOnce) {
  team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"trial", true}}}}}});
  const json repeated = team.alert("db", {{"severity", "error"}});
  team.send_group({repeated});
  team.trigger("Disk");
  EXPECT_THAT(team.apply({{"services", {{"shop", {{"policy", "checkout"}}}}}}).dump(),
              AllOf(HasSubstr(R"(Disk\", would now wake checkout at once)"),
                    HasSubstr(R"(db\", would now wake checkout")")));
  team.wait(2s);
  EXPECT_EQ(team.listed("Disk")["attention"], "escalating");
  EXPECT_EQ(team.listed("HighErrorRate on db")["silence"]["reason"], "next_report");
  team.send_group({repeated});
  EXPECT_EQ(team.listed("HighErrorRate on db")["attention"], "escalating");
}

TEST_F(OneChain, ADirectMessageBesideAFailedContactLeavesAnAlertUnheardAndOpen) {
  team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"close_after", "1m"}}}}}});
  take_ntfy_down();
  team.trigger("Disk");
  team.wait(3min);
  EXPECT_THAT(team.read("/alerts/" + team.listed("Disk").value("id", "") + "/history").dump(),
              HasSubstr("A message went to Ann by slack"));
  EXPECT_EQ(team.listed("Disk")["state"], "firing");
}

}  // namespace
}  // namespace tests::paging
