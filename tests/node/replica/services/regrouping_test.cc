// An alert of Alertmanager is the same in whichever group its sender lists it.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(Regrouping, AnAnsweredAlertStaysOneAlertAfterAnEditOfTheSendersRoutes) {
  for (const char* severity : {"error", "critical"}) {
    SCOPED_TRACE(severity);
    Shop team;
    const json alert = team.alert("web1", {{"severity", severity}});
    team.send_group({alert}, "before");
    const json id = team.listed("HighErrorRate on web1").at("id");
    team.say("HighErrorRate on web1", "ack");
    const std::size_t incidents = team.incidents().size();
    team.wait(20s);
    team.send_group({alert}, "after");
    team.wait(20s);
    team.send_group({alert}, "after");
    team.wait(10s);
    EXPECT_THAT(team.attentions(), ElementsAre("acknowledged"));
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    EXPECT_THAT(team.incidents(), SizeIs(incidents));

    team.send_group({team.ended(alert)}, "after");
    team.wait(10s);
    const json all = team.read("/alerts?state=all").at("alerts");
    ASSERT_THAT(all, SizeIs(1));
    EXPECT_EQ(all[0].at("id"), id);
    EXPECT_EQ(all[0].at("state"), "resolved");
    for (const auto& incident : team.incidents()) EXPECT_EQ(incident.mentions("as resolved"), 1);
  }
}

TEST(Regrouping, AClosedAlertStaysMuted) {
  Shop team;
  const json alert = team.alert("web1", {{"severity", "error"}});
  team.send_group({alert}, "before");
  team.say("HighErrorRate on web1", "close");
  team.send_group({alert}, "after");
  team.wait(10s);
  EXPECT_THAT(team.attentions(), ElementsAre("muted"));
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Regrouping, AnotherStartOrAnotherSenderMakesAnotherAlert) {
  Shop team;
  const json first = team.alert("web1", {{"severity", "error"}});
  team.send_group({first}, "production");
  team.wait(10s);
  team.send_group({team.alert("web1", {{"severity", "error"}})}, "staging");
  team.token = team.token_for("other", "shop");
  team.send_group({first}, "third");
  EXPECT_THAT(team.attentions(), SizeIs(3));
}

json send_whole_group(Shop& team, const std::vector<json>& alerts) {
  json answer = team.write("POST", "/alerts/alertmanager",
                           {{"version", "4"},
                            {"groupKey", "all"},
                            {"truncatedAlerts", 0},
                            {"externalURL", "http://alertmanager:9093"},
                            {"alerts", alerts}},
                           {team.token});
  team.wait(15s);
  return answer;
}

bool asks_for_tokens(Shop& team) {
  return team.read("/self-alerts/warnings").dump().contains("shared-token");
}

TEST(SharedToken, DoctorAsksForATokenEachWhicheverClusterFiresFirst) {
  for (const bool is_production_first : {true, false}) {
    Shop team;
    const json production = team.alert("prod", {{"severity", "critical"}});
    const json staging = team.alert("staging", {{"severity", "warning"}});
    send_whole_group(team, {is_production_first ? production : staging});
    send_whole_group(team, {is_production_first ? staging : production});
    send_whole_group(team, {team.ended(staging)});
    EXPECT_TRUE(asks_for_tokens(team)) << is_production_first;
  }
}

TEST(SharedToken, NeitherClusterStopsTheOthersPagesOnceThatIsSuspected) {
  Shop team;
  const json production = team.alert("prod", {{"severity", "error"}});
  const json staging = team.alert("staging", {{"severity", "warning"}});
  send_whole_group(team, {production});
  send_whole_group(team, {staging});
  EXPECT_EQ(team.listed("HighErrorRate on prod")["attention"], "escalating");
  // By itself, this delivery would pass for an inhibition.
  send_whole_group(team, {team.alert("staging-db", {{"severity", "critical"}})});
  EXPECT_EQ(team.listed("HighErrorRate on prod")["attention"], "escalating");
  team.wait(30s);
  EXPECT_THAT(team.received(), Contains("ntfy bob"));

  team.token = team.token_for("other", "shop");
  const json kept = team.alert("web2", {{"severity", "error"}});
  send_whole_group(team, {team.alert("web1", {{"severity", "error"}}), kept});
  send_whole_group(team, {kept});
  EXPECT_EQ(team.listed("HighErrorRate on web1")["attention"], "muted");
}

TEST(SharedToken, ASilenceOrAnInhibitionIsNoSignOfIt) {
  Shop team;
  const json one = team.alert("web1", {{"severity", "warning"}});
  const json two = team.alert("web2", {{"severity", "warning"}});
  send_whole_group(team, {one, two});
  send_whole_group(team, {two});
  send_whole_group(team, {team.alert("web2", {{"severity", "critical"}})});
  EXPECT_THAT(team.attentions(), Contains("muted"));
  EXPECT_FALSE(asks_for_tokens(team));
}

}  // namespace
}  // namespace tests::paging
