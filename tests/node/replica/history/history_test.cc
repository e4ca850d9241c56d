// What an alert's history says.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/history/told.h"

namespace tests::paging {
namespace {

TEST(ApiHistory, SaysWhyEachPersonWasPagedAndKeepsThatAfterAnEdit) {
  Shop team(kNamedPeople);
  team.fault = [](const Request& one) {
    return one.to == "ann" ? std::optional(slack::HttpResult{400}) : std::nullopt;
  };
  team.trigger("Disk");
  team.trigger("Disk");
  team.wait(40s);
  EXPECT_THAT(team.last("ntfy").text(), AllOf(HasSubstr("Ann could not be reached. You are named"),
                                              HasSubstr("(Asia/Tokyo)")));
  const std::string link = team.last("ntfy").link();
  team.open("POST", link, 1);
  team.wait(1s);
  team.recover("Disk");
  const api::Via bob{team.sign_in_from_slack("U2")};
  team.say("Disk", "note Freed <b>20 GB</b>", bob);
  const std::string story = story_of(team, "Disk");
  EXPECT_THAT(
      story,
      testing::MatchesRegex(
          "It began to fire. Its token belongs to the service shop. At SEV2, it is urgent, and "
          "pages checkout.\n"
          "A page for checkout began.\nStep 1 of checkout chose Ann, who was named in the policy.\n"
          ".*A message to Ann by ntfy was not delivered.*Ann could not be reached. Step 2 of "
          "checkout chose Bob"
          ".*A message went to Bob by ntfy.*Bob acknowledged it.\nIt rings nobody until [^\n]*\n"
          "Its monitor resolved it. It was reported 2 times.\nBob noted: Freed <b>20 GB</b>\n"));
  team.apply(json::parse(R"({"services": {"shop": {"policy": "managers"}}})"));
  team.wait(10s);
  EXPECT_EQ(story_of(team, "Disk", {.peer = 2}), story);
  EXPECT_EQ(team.read(history_path(team, "Disk"), bob)["why"]["text"],
            "Ann could not be reached. You were named in the policy (step 2 of checkout).");
  EXPECT_THAT(team.open("GET", link).body, HasSubstr("Resolved at"));
  EXPECT_EQ(team.call("GET", "/alerts/nothing/history").status, 404);
}

TEST(ApiHistory, NamesTheRuleTheRouteAndTheSilence) {
  Shop team(R"({"alerts": {"rules": [{"match": {"severity": "error"}, "severity": "2"}]},
                "services": {"shop": {"routes": [
                  {"match": {"severity": "e*"}, "notify": false}]}}})");
  team.trigger("Disk");
  EXPECT_THAT(story_of(team, "Disk"),
              AllOf(HasSubstr("Rule 1 matched (severity=error)."),
                    HasSubstr("Route 1 matched (severity=error)."),
                    HasSubstr("because the setting services/shop says so")));
}

TEST(ApiHistory, KeepsBothSidesOfAPartition) {
  Shop team(kNamedPeople);
  team.split_off(2);
  for (const std::size_t peer : {0, 2}) team.trigger("Disk", "error", peer);
  team.say("Disk", "note west");
  team.say("Disk", "note east", {.peer = 2});
  team.rejoin();
  EXPECT_THAT(story_of(team, "Disk"), AllOf(HasSubstr("noted: west"), HasSubstr("noted: east"),
                                            Not(HasSubstr("\nIt began to fire"))));
  EXPECT_THAT(found_titles(team, ""), ElementsAre("Disk"));
}

TEST(ApiHistory, EachAlertOfASharedPageHasItsMessages) {
  Shop team(kNamedPeople);
  team.send_group(
      {team.alert("a", {{"severity", "error"}}), team.alert("b", {{"severity", "error"}})});
  EXPECT_THAT(found_titles(team, "person=U2"), IsEmpty());
  team.wait(61s);
  for (const char* title : {"HighErrorRate on a", "HighErrorRate on b"})
    EXPECT_THAT(story_of(team, title),
                AllOf(HasSubstr("Ann did not answer for 1 min"), HasSubstr("went to Bob by ntfy")));
  EXPECT_THAT(found_titles(team, "person=U2"), SizeIs(2));
  EXPECT_EQ(team.read("/insights/alerts")["pages"], 2);
}

TEST(ApiHistory, ASharedPageOutlastsEitherOfItsAlerts) {
  for (const std::size_t ending : {0, 1}) {
    Shop team(R"({"safeguards": {"keep_ended": "1h"}})");
    std::vector<json> both{team.alert("0", {{"severity", "error"}}),
                           team.alert("1", {{"severity", "error"}})};
    team.send_group(both);
    both[ending] = team.ended(both[ending]);
    team.send_group(both);
    team.wait(2s);
    team.open("POST", team.last("ntfy").link());
    team.wait(70s);
    EXPECT_THAT(story_of(team, "HighErrorRate on " + std::to_string(ending)),
                Not(HasSubstr("acknowledged")));
    team.stop_until(team.now() + 2h);
    team.wait(70s);
    EXPECT_THAT(found_titles(team, "person=U1"),
                ElementsAre("HighErrorRate on " + std::to_string(1 - ending)));
  }
}

TEST(ApiHistory, SearchesByServicePersonWordsAndTime) {
  Shop team;
  team.trigger("Disk Füll");
  team.recover("Disk Füll");
  const std::string between = slack::timestamp_text(team.now() + 1s);
  team.wait(2s);
  team.trigger("Slow");
  EXPECT_THAT(found_titles(team, "service=Shop&person=U1"), ElementsAre("Slow", "Disk Füll"));
  EXPECT_THAT(found_titles(team, "since=" + between), ElementsAre("Slow"));
  const std::string next = team.read("/firings?limit=1").at("next");
  for (const std::string& query : {"until=" + between, "after=" + next, std::string("state=ended"),
                                   std::string("q=F%C3%9CLL+disk")})
    EXPECT_THAT(found_titles(team, query), ElementsAre("Disk Füll")) << query;
  for (const char* query : {"service=other", "person=U3", "q=cpu"})
    EXPECT_THAT(found_titles(team, query), IsEmpty());
  for (const char* query :
       {"person=nobody", "person=me", "since=x", "limit=0", "after=x", "team=x", "x=1"})
    EXPECT_EQ(team.call("GET", crdt::concat("/firings?", query)).status, 400) << query;
}

TEST(ApiHistory, TheSuggestedDelaySparesThePagesAndThoseFlapsAreFolded) {
  Shop team;
  const auto flap = [&] {
    team.trigger("Blip");
    team.recover("Blip");
    team.stop_until(team.now() + 2min);
  };
  for (int i = 0; i < 3; ++i) flap();
  const json suggested = team.read("/insights/alerts").at("self_ending").at(0);
  EXPECT_EQ(suggested["firings"], 3);
  json file =
      json::parse(R"({"policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}]}]}}})");
  file["policies"]["checkout"]["delay"] = suggested["delay"];
  team.apply(file);
  EXPECT_THAT(team.news(), Not(IsEmpty()));
  for (int i = 0; i < 4; ++i) flap();
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(story_of(team, "Blip"), HasSubstr("it fired and ended 2 more times"));
}

TEST(AlertHistoryRoutes, AHeartbeatCanBeCalledHistory) {
  Shop team(R"({"heartbeats": {"history": {"every": "1h", "service": "shop"}}})");
  EXPECT_EQ(team.call("GET", "/alerts/heartbeats/history", {}, {team.token}).status, 200);
}

}  // namespace
}  // namespace tests::paging
