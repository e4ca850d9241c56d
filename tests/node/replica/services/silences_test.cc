// Each silence has a reason, an owner and an end.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// "<reason> <owner>", or the attention of an alert without a silence.
std::string reason_for(Shop& team, const std::string& title, std::size_t peer = 0) {
  const json alert = team.listed(title, peer);
  const json& silence = alert.at("silence");
  if (silence.is_null()) return alert.at("attention");
  return silence.value("reason", "") + ' ' + silence.at("by").value("id", "");
}

// Ann has acknowledged Disk, for 40 seconds.
struct AnAcknowledgement : testing::Test {
  void fire_and_answer(const std::string& severity = "error") {
    team.trigger("Disk", severity);
    link = team.last("ntfy").link();
    team.open("POST", link);
    team.wait(30s);
    EXPECT_EQ(reason_for(team, "Disk"), "acknowledged U1");
  }

  std::string reason_after_its_end(const std::string& severity = "error") {
    team.wait(15s);
    team.trigger("Disk", severity);
    return reason_for(team, "Disk", 2);
  }

  Shop team{R"({"safeguards": {"ack_timeout": "40s"}})"};
  std::string link;
};

TEST_F(AnAcknowledgement, LeavesTheAlertStaleUntilItsNextReport) {
  fire_and_answer();
  EXPECT_TRUE(team.listed("Disk")["silence"]["until"].is_string());
  team.wait(15s);
  EXPECT_EQ(reason_for(team, "Disk"), "stale U1");
  EXPECT_EQ(reason_after_its_end(), "escalating");
}

TEST_F(AnAcknowledgement, IsRenewedByItsLink) {
  fire_and_answer();
  EXPECT_THAT(team.open("GET", link).body, HasSubstr("I am still on it"));
  team.open("POST", link, 1);
  EXPECT_EQ(reason_after_its_end(), "acknowledged U1");
}

TEST_F(AnAcknowledgement, IsRenewedOnTheAlertOnlyByItsPerson) {
  fire_and_answer();
  EXPECT_EQ(team.say("Disk", "ack").body["changed"], false);
  EXPECT_EQ(team.say("Disk", "ack", {team.sign_in_from_slack("U1")}).body["changed"], true);
  EXPECT_EQ(reason_after_its_end(), "acknowledged U1");
}

TEST_F(AnAcknowledgement, IsRenewedByAnyPersonsWorkOnTheIncident) {
  fire_and_answer("critical");
  team.ir("add check the logs", "U1", 0, team.only().channel);
  EXPECT_EQ(reason_after_its_end("critical"), "acknowledged U1");
  team.wait(15s);
  team.ir("add restart it", "U2", 0, team.only().channel);
  EXPECT_EQ(reason_after_its_end("critical"), "acknowledged U1");
  team.wait(15s);
  EXPECT_EQ(reason_after_its_end("critical"), "escalating");
}

TEST_F(AnAcknowledgement, OffersNoRenewalThatWouldHaveNoEffect) {
  fire_and_answer();
  team.apply(json::parse(R"({"policies": {"checkout":
      {"ack_timeout": "1h", "steps": [{"notify": [{"person": "U1"}]}]}}})"));
  EXPECT_THAT(team.open("GET", link).body, Not(HasSubstr("I am still on it")));
  EXPECT_EQ(team.say("Disk", "ack", {team.sign_in_from_slack("U1")}).body["changed"], false);
}

TEST_F(AnAcknowledgement, EndsWithARiseAfterAFallButNotAfterAMissingSeverity) {
  fire_and_answer();
  for (const char* severity : {"", "error"}) team.trigger("Disk", severity);
  EXPECT_EQ(reason_for(team, "Disk"), "acknowledged U1");
  for (const char* severity : {"warning", "error"}) team.trigger("Disk", severity);
  EXPECT_EQ(reason_for(team, "Disk"), "escalating");
  EXPECT_THAT(team.open("GET", link).body, Not(HasSubstr("I am still on it")));
}

TEST_F(AnAcknowledgement, CanBeConfiguredNeverToEnd) {
  team.apply({{"safeguards", {{"ack_timeout", "never"}}}});
  fire_and_answer();
  EXPECT_EQ(reason_after_its_end(), "acknowledged U1");
  EXPECT_TRUE(team.listed("Disk")["silence"]["until"].is_null());
}

TEST_F(AnAcknowledgement, CanBecomeASnooze) {
  fire_and_answer();
  EXPECT_THAT(team.ir("snooze 1m"), HasSubstr("Snoozed"));
  EXPECT_EQ(reason_after_its_end(), "snoozed U1");
  team.wait(50s);
  EXPECT_EQ(reason_for(team, "Disk"), "escalating");
}

TEST(Silences, NameTheEntryThatHasChosenThem) {
  Shop team(R"({"alerts": {"rules": [{"match": {"alertname": "Chosen"}, "notify": false}]},
      "policies": {"managers": {"delay": "5m"}},
      "services": {"shop": {"routes": [{"match": {"alertname": "Routed"}, "notify": false},
                                       {"match": {"alertname": "Slow"},
                                        "policy": "managers"}]}}})");
  for (const char* title : {"Chosen", "Routed", "Slow"}) team.trigger(title, "critical");
  EXPECT_THAT(team.news(), IsEmpty());
  team.trigger("Quiet", "warning");
  EXPECT_EQ(reason_for(team, "Chosen"), "configured alerts/rules");
  EXPECT_EQ(reason_for(team, "Routed"), "configured services/shop");
  EXPECT_EQ(reason_for(team, "Slow"), "delay policies/managers");
  team.wait(1min);
  EXPECT_EQ(reason_for(team, "Quiet"), "not_urgent services/shop");
}

TEST(Silences, AnUrgentAlertWithoutARouteIsUnattendedAndPagesTheFallback) {
  Shop team;
  team.token = team.grant("unbound", "alerts");
  team.trigger("Odd", "DOWN");
  team.trigger("Mild", "warning");
  EXPECT_EQ(reason_for(team, "Odd"), "unattended");
  EXPECT_EQ(reason_for(team, "Mild"), "not_urgent settings/severities");
  team.apply({{"services", {{"shop", nullptr}}}});
  EXPECT_EQ(reason_for(team, "Odd"), "configured alerts");
  team.apply({{"safeguards", {{"fallback", "managers"}}}});
  team.wait(1s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
}

TEST(Silences, AnApplyThatRemovesTheFallbackSaysSo) {
  Shop team(R"({"safeguards": {"fallback": "managers"}})");
  EXPECT_THAT(team.apply({{"safeguards", {{"ack_timeout", "never"}}}})["warnings"].dump(),
              HasSubstr("fallback"));
}

struct ACompleteGroup : testing::Test {
  ACompleteGroup() { send({a, b}); }

  void send(const std::vector<json>& alerts, const json& more = json::object()) {
    json body{{"groupKey", "shop"}, {"truncatedAlerts", 0}, {"alerts", alerts}};
    body.update(more);
    team.write("POST", "/alerts/alertmanager", body, {team.token, deliveries++ % 3});
    team.wait(3s);
  }

  Shop team;
  std::size_t deliveries = 0;
  json a = team.alert("a", {{"severity", "error"}});
  json b = team.alert("b", {{"severity", "error"}});
  std::string title = "HighErrorRate on a";
};

TEST_F(ACompleteGroup, SilencesWhatItLeavesOutUntilItIsListedAndInventsNoResolution) {
  send({b});
  EXPECT_EQ(reason_for(team, title), "sender @alertmanager");
  send({a, b});
  EXPECT_EQ(reason_for(team, title), "escalating");
  send({team.ended(b)});
  EXPECT_EQ(reason_for(team, title), "sender @alertmanager");
}

TEST_F(ACompleteGroup, ThatIsSentOneByOneEndsNothingUnheard) {
  team.apply(json::parse(R"({"policies": {"checkout":
      {"delay": "1m", "steps": [{"notify": [{"person": "U1"}]}]}}})"));
  send({team.alert("c", {{"severity", "error"}})});
  send({b});
  send({team.ended(b)});
  EXPECT_EQ(reason_for(team, "HighErrorRate on c"), "delay policies/checkout");
}

TEST_F(ACompleteGroup, IsNotOneThatIsTruncatedOrFromAnotherServer) {
  send({b}, {{"truncatedAlerts", 1}});
  send({team.ended(b)}, {{"externalURL", "https://other.test"}});
  EXPECT_EQ(reason_for(team, title), "escalating");
}

TEST(Silences, APeerThatIsCutOffClosesNothing) {
  Shop team(R"({"services": {"shop": {"close_after": "30s"}}})");
  team.trigger("Disk");
  team.say("Disk", "ack");
  team.split_off(2);
  for (int i = 0; i < 5; ++i) {
    team.trigger("Disk");
    team.wait(10s);
  }
  EXPECT_EQ(team.listed("Disk", 2)["state"], "firing");
  team.rejoin();
  team.wait(1min);
  EXPECT_EQ(team.listed("Disk")["state"], "closed");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Silences, TheTimelineSaysThatMusterHasClosedAnAlert) {
  Shop team(R"({"services": {"shop": {"close_after": "10s"}}})");
  team.trigger("Disk", "critical");
  team.wait(30s);
  EXPECT_EQ(team.only().mentions("which is no longer reported"), 1);
  EXPECT_EQ(team.only().mentions("as resolved"), 0);
}

TEST(Silences, AKeyThatHasExpiredPagesAgainWithinTheMinute) {
  Shop team(R"({"safeguards": {"keep_ended": "2s"}})");
  for (int i = 0; i < 4; ++i) {
    team.trigger("Drill");
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann")) << i;
    team.recover("Drill");
    team.wait(7s);
    ASSERT_TRUE(team.listed("Drill").is_null());
  }
}

}  // namespace
}  // namespace tests::paging
