// Whatever a sender with a valid token posts, someone is paged.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

TEST(ApiAnyMonitor, PagesOnceResolvesAndPagesAgain) {
  Shop team;
  const std::string query = "generic?monitorID=4&monitorFriendlyName=Shop&alertType=";
  for (int outage = 0; outage < 2; ++outage) {
    team.send_body("", query + '1');
    team.send_body("monitorID=4&monitorFriendlyName=Shop&alertType=1");
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    team.say("Shop is down", "ack");
    team.send_body("", query + '2');
    EXPECT_EQ(team.listed("Shop is down", 2)["state"], "resolved");
  }
  EXPECT_THAT(team.call("GET", "/alerts/generic", {}, {team.token}).reply.body,
              HasSubstr("with POST"));
  EXPECT_THAT(team.read("/monitors").dump(), HasSubstr("UptimeRobot"));
}

TEST(ApiAnyMonitor, APostedMailMessagePages) {
  Shop team;
  team.write("POST", "/alerts/email", "Subject: On battery\r\n\r\n9 minutes", {team.token});
  team.wait(1s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("On battery"));
}

TEST(ApiAnyMonitor, AnUnreadableBodyPagesPastACatchAllAndCanBeMapped) {
  Shop team(R"({"alerts": {"rules": [{"match": {"env": {"not": "prod"}}, "ignore": true}]},
"services": {"shop": {"routes": [{"match": {}, "notify": false}]}}})");
  const std::string secret = team.token.substr(team.token.size() - 20);
  const json body{{"check", {{"name", "Shop"}}}, {"hook", team.token}};
  EXPECT_EQ(team.call("POST", "/alerts/generic", body, {team.token}).status, 400);
  team.wait(1s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").text(),
              AllOf(HasSubstr("Shop (unreadable alert)"), Not(HasSubstr(secret))));
  const std::string shown = team.read("/services/shop", {.peer = 1})["unreadable"]["body"];
  EXPECT_THAT(shown, Not(HasSubstr(secret)));
  const api::Via outsider{team.sign_in_from_slack("U3")};
  EXPECT_FALSE(team.read("/services/shop", outsider).contains("unreadable"));
  const json attempt{{"body", shown},
                     {"mapping", "when: {check.name: '*'}\ntitle: ${check.name} fails"}};
  EXPECT_EQ(team.call("POST", "/services/shop/try-mapping", attempt, outsider).status, 403);
  const json tried = team.write("POST", "/services/shop/try-mapping", attempt);
  EXPECT_EQ(tried["title"], "Shop fails");
  team.apply({{"sources", {{"pinger", tried["mapping"]}}}});
  EXPECT_EQ(team.send_body(body.dump()).status, 200);
}

TEST(AnyMonitor, AnAnswerToAnUnreadableBodyCoversOnlyThatBody) {
  Shop team;
  const std::string first = R"({"host": "db1", "state": "alerting", "pass": "hunter2"})";
  team.send_body(first);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").text(), Not(HasSubstr("hunter2")));
  team.say(team.read("/alerts")["alerts"][0].value("title", ""), "ack");
  team.send_body(first);
  EXPECT_THAT(team.news(), IsEmpty());
  team.send_body(R"({"host": "db2", "state": "alerting"})");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(AnyMonitor, UnreadableBodiesRaiseFewAlertsAndShowNothingPrivate) {
  Shop team(
      R"({"alerts": {"rules": [{"match": {"team": "security"}, "private": true, "lead": "U1"}]}})");
  team.send_body("{'title': 'Breach', 'team': 'Security'}");
  EXPECT_EQ(team.send_body(R"({"title": "Mistyped"})", "generik").status, 404);
  for (int i = 0; i < 6; ++i) team.send_body("Failure " + std::to_string(i), "alertmanager");
  const json alerts = team.read("/alerts")["alerts"];
  EXPECT_THAT(alerts, SizeIs(4));
  EXPECT_THAT(alerts.dump(),
              AllOf(HasSubstr("Mistyped"), HasSubstr("More unreadable"), Not(HasSubstr("Breach"))));
}

TEST(AnyMonitor, AnAnswerToFurtherUnreadableBodiesCoversNoOtherText) {
  for (const char* answer : {"ack", "snooze 30m", "close"}) {
    SCOPED_TRACE(answer);
    Shop team;
    for (int i = 0; i < 6; ++i) team.send_body("Failure " + std::to_string(i), "alertmanager");
    const json alerts = team.read("/alerts")["alerts"];
    ASSERT_THAT(alerts, SizeIs(4));
    for (const json& alert : alerts) EXPECT_EQ(team.say(alert["title"], answer).status, 200);
    team.wait(10s);
    static_cast<void>(team.news());

    team.send_body("Payments are down", "alertmanager");
    team.wait(20s);
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    EXPECT_THAT(team.last("ntfy").text(), HasSubstr("Payments are down"));
    for (const char* body : {"Search is down", "Mail is down"})
      team.send_body(body, "alertmanager");
    EXPECT_THAT(team.read("/alerts?state=all&service=shop")["alerts"], SizeIs(5));
  }
}

TEST(AnyMonitor, AnUnreadableBodyThatKeepsComingWithOtherNumbersStaysAcknowledged) {
  Shop team;
  for (int i = 0; i < 6; ++i) team.send_body("Failure " + std::to_string(i), "alertmanager");
  const json alerts = team.read("/alerts")["alerts"];
  for (const json& alert : alerts) team.say(alert["title"], "ack");
  team.wait(10s);
  static_cast<void>(team.news());
  for (int i = 6; i < 9; ++i) team.send_body("Failure " + std::to_string(i), "alertmanager");
  team.wait(20s);
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST(AnyMonitor, TheRecipientOfAMessageSelectsTheServiceUnlessTheTokenHasOne) {
  Shop team(R"({"services": {"office": {"policy": "managers"}}})");
  const std::string head = "To: Alerts+Office@example.com\nCc: shop@example.com\nSubject: ";
  team.send_body(head + "First\n\n", "email");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  team.token = team.grant("postfix", "alerts");
  team.send_body(head + "Second\n\n", "email");
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  team.send_body(head + "[OK] Second\n\n", "email");
  EXPECT_EQ(team.listed("Second")["state"], "resolved");
  team.apply({{"safeguards", {{"fallback", "checkout"}}}});
  team.send_body("To: alerts@example.com, office@vendor.example\nSubject: Third\n\n", "email");
  EXPECT_THAT(team.news(), testing::Contains("ntfy ann"));
}

}  // namespace
}  // namespace tests::paging
