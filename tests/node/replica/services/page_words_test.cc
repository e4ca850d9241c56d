// A page says what is wrong and what still rings, and its history gives the real reason.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

const char* const kNamedShop = R"({"services": {"shop": {"name": "Checkout"}}})";

std::vector<json> rack_of(const Shop& team, int count) {
  std::vector<json> alerts;
  for (int i = 10; i < 10 + count; ++i) {
    json& alert = alerts.emplace_back(team.alert("n" + std::to_string(i), {{"severity", "error"}}));
    alert["annotations"]["summary"] = "Rack 4 has lost power";
  }
  return alerts;
}

std::string last_text(const Shop& team) { return team.last("ntfy").fields.at("message"); }

TEST(PageWords, AreTheSameInAPushADirectMessageTheLinkAndTheConsole) {
  Shop team(kNamedShop);
  team.send_group(rack_of(team, 20));
  team.wait(2s);
  const std::string title = "SEV2 Checkout: Rack 4 has lost power (20 alerts)";
  EXPECT_EQ(team.last("ntfy").fields.at("title"), title);
  EXPECT_THAT(last_text(team), HasSubstr(" and 15 more\n"));
  EXPECT_THAT(team.slack.direct_messages("U1").back().blocks, HasSubstr(title));
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body,
              HasSubstr("<h1>Rack 4 has lost power (20 alerts)</h1>"));
  const json own = team.read("/alerts?mine=pages", {team.sign_in_from_slack("U1")});
  EXPECT_EQ(own.at("alerts").at(0).at("page_title"), title);
}

TEST(PageWords, AnAnswerNamesWhatRingsInTheSameGroupOnAnotherPage) {
  Shop team(kNamedShop);
  team.send_group(rack_of(team, 1));
  team.wait(2min);
  team.send_group(rack_of(team, 2));
  team.wait(2s);
  EXPECT_THAT(
      team.say("HighErrorRate on n10", "ack", {team.sign_in_from_slack("U1")}).body.at("reply"),
      AllOf(HasSubstr("Paging goes on for 1 other alert"), Not(HasSubstr("Nobody else"))));
}

TEST(PageWords, APartialAnswerSaysWhatStillRings) {
  Shop team(kNamedShop);
  team.send_group(rack_of(team, 3));
  EXPECT_THAT(
      team.say("HighErrorRate on n10", "ack", {team.sign_in_from_slack("U1")}).body.at("reply"),
      AllOf(HasSubstr("Paging goes on for 2 other alerts"), HasSubstr("n11"), HasSubstr("n12"),
            Not(HasSubstr("Nobody else"))));
  team.wait(1min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.last("ntfy").fields.at("title").get<std::string>(),
              AllOf(HasSubstr("(2 of 3 alerts): n1"), Not(HasSubstr("n10"))));
  EXPECT_THAT(last_text(team), AllOf(HasSubstr("Ann answered only some of the alerts"),
                                     HasSubstr("muted: HighErrorRate on n10")));
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body, HasSubstr("(2 of 3 alerts)"));
  team.say("HighErrorRate on n11", "ack");
  EXPECT_THAT(team.say("HighErrorRate on n12", "ack").body.at("reply"),
              HasSubstr("Nobody else will be paged"));
}

TEST(PersonsPage, EscalatesToTheFallbackAndNoFurther) {
  Shop team(R"({"safeguards": {"fallback": "managers"}})");
  team.ir("page shop: cannot pay");
  team.wait(1s);
  team.ir("escalate", "U2");
  team.wait(5s);
  ASSERT_THAT(team.news(), ElementsAre("ntfy bob", "ntfy cy"));
  EXPECT_THAT(team.ir("escalate", "U3"), HasSubstr("no further step"));
  team.wait(5s);
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST(PageReasons, DoNotBlameSomeoneWhoseAnswerAPartitionMayHide) {
  Shop team;
  team.trigger("Disk");
  team.split_off(2);
  team.say("Disk", "ack");
  team.wait(90s);
  ASSERT_THAT(team.news(), Contains("ntfy bob"));
  EXPECT_THAT(last_text(team), AllOf(HasSubstr("No answer from Ann has arrived"),
                                     HasSubstr("out of reach"), Not(HasSubstr("did not answer"))));
}

TEST(PageReasons, SayThatMusterWasDown) {
  Shop team;
  team.trigger("Disk");
  team.stop_until(team.now() + 40min);
  team.wait(30s);
  ASSERT_THAT(team.news(), Contains("ntfy bob"));
  const std::string id = team.listed("Disk").at("id");
  EXPECT_THAT(team.read("/alerts/" + id + "/history").dump(),
              AllOf(HasSubstr("Muster was down or stalled"), Not(HasSubstr("did not answer"))));
}

TEST(PageReasons, DoNotBlameAJobWhoseBeatCameWhileMusterWasDown) {
  Shop team(R"({"heartbeats": {"backup": {"every": "20m", "grace": "1m", "service": "shop"}}})");
  team.write("POST", "/alerts/heartbeats/backup", {});
  team.wait(6min);
  for (std::size_t peer = 0; peer < team.cluster.size(); ++peer) team.cluster.crash(peer);
  team.cluster.pass(40min);
  for (std::size_t peer = 0; peer < team.cluster.size(); ++peer) team.cluster.start(peer);
  team.wait(330s);
  const std::string id = team.listed("The heartbeat backup is missing").at("id");
  EXPECT_THAT(team.read("/alerts/" + id).dump(), HasSubstr("Muster itself was down until"));
}

TEST(PageReasons, SomeoneWhoGainsASlackIdIsNeitherRungAgainNorToldOfAHandoff) {
  Shop team(R"({"people": {"kim": {"contacts": [{"ntfy": "kim"}]}},
      "schedules": {"primary": {"layers": [{"start": "2026-01-05T09:00", "period": {"weeks": 1},
                                            "participants": ["kim"]}]}},
      "policies": {"checkout": {"steps": [{"notify": [{"schedule": "primary"}], "wait": "1m"},
                                          {"notify": [{"person": "U2"}], "wait": "1m"}]}}})");
  team.wait(5s);
  team.trigger("Disk");
  team.slack.users().add({.id = "U7"});
  team.apply(json::parse(R"({"people": {"kim": {"slack": "U7", "contacts": [{"ntfy": "kim"}]}}})"));
  team.wait(4min);
  EXPECT_THAT(team.news(), ElementsAre("ntfy kim", "ntfy bob"));
  for (const Request& notice : team.notices)
    EXPECT_THAT(notice.text(), Not(HasSubstr("Your shift")));
  EXPECT_THAT(team.slack.direct_messages("U7"), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
