// Reminders, the list of stale alerts, and posts about unattended alerts.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kShopInAGap = R"({"settings": {"announcements": "CNEWS"},
    "schedules": {"later": {"layers": [{"start": "2090-01-01T09:00", "period": "1 day",
                                        "participants": ["U1"]}]}},
    "rooms": {"ops": {"discord": "https://rooms.test/discord/ops"}},
    "services": {"shop": {"policy": "later", "rooms": ["ops"]}}})";
constexpr const char* kSecretIsPrivate =
    R"({"alerts": {"rules": [{"match": {"instance": "secret"}, "private": true,
                              "lead": "U1"}]}})";

// Returns what is received after a restart at that time.
std::vector<std::string> news_at(Shop& team, crdt::WallTime time) {
  static_cast<void>(team.news());
  team.stop_until(time);
  team.wait(15s);
  return team.news();
}

void fire_and_acknowledge(Shop& team, const std::string& key) {
  team.trigger(key);
  ASSERT_EQ(team.open("POST", team.last("ntfy").link()).status, 200);
  team.wait(1s);
}

TEST(AlertNotices, OneQuietReminderAtHalfTimeRenewsAllOfAPersonsAcknowledgements) {
  Shop team;
  for (const char* key : {"Disk", "Cert <!channel>", "Over"}) fire_and_acknowledge(team, key);
  team.recover("Over");
  EXPECT_THAT(news_at(team, team.now() + 11h), IsEmpty());
  ASSERT_THAT(news_at(team, team.now() + 2h), ElementsAre("ntfy ann"));
  const Request reminder = team.last("ntfy");
  EXPECT_EQ(reminder.fields["priority"], 3);
  EXPECT_EQ(reminder.fields["title"], "Reminder: you acknowledged 2 alerts");
  EXPECT_THAT(team.slack.direct_messages("U1").back().blocks,
              AllOf(HasSubstr("\"Renew\""), HasSubstr("Cert &lt;!channel&gt;")));
  team.recover("Cert <!channel>");
  EXPECT_THAT(news_at(team, team.now() + 1h), IsEmpty());

  EXPECT_THAT(team.open("GET", reminder.link()).body, HasSubstr("\"ack?t="));
  EXPECT_EQ(team.open("POST", reminder.link()).status, 200);
  EXPECT_THAT(news_at(team, team.now() + 13h), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.attentions(), ElementsAre("acknowledged"));
}

TEST(AlertNotices, AReminderArrivesWithoutSlack) {
  Shop team("{}", [](slack::AppSettings& settings) { settings.has_slack = false; });
  fire_and_acknowledge(team, "Disk");
  ASSERT_THAT(news_at(team, team.now() + 13h), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").call.body, HasSubstr("Reminder: you acknowledged Disk"));
  EXPECT_THAT(team.slack.direct_messages("U1"), IsEmpty());
}

TEST(AlertNotices, AReminderHasNoLinkThatWouldAnswerAnotherAlertOfItsPage) {
  Shop team;
  team.send_group(
      {team.alert("web1", {{"severity", "error"}}), team.alert("web2", {{"severity", "error"}})});
  team.say("HighErrorRate on web1", "ack", {team.sign_in_from_slack("U1")});
  team.say("HighErrorRate on web2", "snooze 20h");
  ASSERT_THAT(news_at(team, team.now() + 13h), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").call.body,
              AllOf(HasSubstr("renew it on the console"), Not(HasSubstr("/paging/ack"))));
}

TEST(AlertNotices, AReminderRenewsAnAcknowledgementFromTheConsole) {
  Shop team;
  team.trigger("Disk");
  team.say("Disk", "ack", {team.sign_in_from_slack("U2")});
  ASSERT_THAT(news_at(team, team.now() + 13h), ElementsAre("ntfy bob"));
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body, HasSubstr("\"ack?t="));
  team.open("POST", team.last("ntfy").link());
  EXPECT_THAT(news_at(team, team.now() + 13h), ElementsAre("ntfy bob"));
  EXPECT_THAT(team.attentions(), ElementsAre("acknowledged"));
}

TEST(AlertNotices, ReachEachContactThatTakesQuietPagesButNeverCall) {
  Shop team;
  fire_and_acknowledge(team, "Disk");
  team.apply(ann_has(R"([{"webhook": true}, {"pushover": "annkey"}, {"email": "ann@example.com"},
      {"ntfy": "loud", "urgent_only": true}, {"sms": "+15005550001"},
      {"sms": "+15005550002", "urgent_only": false},
      {"voice": "+15005550002", "urgent_only": false}])"));
  ASSERT_THAT(news_at(team, team.now() + 13h),
              UnorderedElementsAre("webhook U1", "pushover annkey", "email ann@example.com",
                                   "sms +15005550002"));
  const json& hook = team.last("webhook").fields;
  EXPECT_EQ(hook["type"], "notice");
  EXPECT_EQ(hook["data"]["kind"], "reminder");
  EXPECT_EQ(hook["data"]["urgent"], false);
  EXPECT_EQ(team.last("pushover").fields["priority"], "0");
  EXPECT_THAT(team.last("email").call.body, HasSubstr("Importance: normal"));
  EXPECT_THAT(team.last("sms").fields.dump(), Not(HasSubstr("Reply ACK")));
}

TEST(AlertNotices, OutlastAnOutageOfTheProviderButARefusalIsNotRetried) {
  Shop team;
  fire_and_acknowledge(team, "Disk");
  team.apply(ann_has(R"([{"ntfy": "ann"}, {"pushover": "unknown"}])"));
  team.fault = [](const Request& request) {
    return request.channel == "ntfy" ? std::optional(slack::HttpResult{503}) : std::nullopt;
  };
  EXPECT_THAT(news_at(team, team.now() + 13h), IsEmpty());
  team.fault = {};
  team.wait(40s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(news_at(team, team.now() + 1h), IsEmpty());
  EXPECT_EQ(team.count("pushover"), 1U);
}

TEST(AlertNotices, AReminderAboutMorePagesThanALinkHoldsContinuesLater) {
  const app::OnePeer one_peer;
  Shop team;
  for (int i = 0; i < 22; ++i) {
    team.trigger("Disk" + std::to_string(i));
    team.wait(10s);
    team.open("POST", team.last("ntfy").link());
  }
  const crdt::WallTime later = std::chrono::floor<std::chrono::hours>(team.now()) + 14h;
  ASSERT_THAT(news_at(team, later), SizeIs(1));
  EXPECT_EQ(team.last("ntfy").fields["title"], "Reminder: you acknowledged 20 alerts");
  ASSERT_THAT(news_at(team, later + 10min), SizeIs(1));
  EXPECT_EQ(team.last("ntfy").fields["title"], "Reminder: you acknowledged 2 alerts");
}

TEST(AlertNotices, WhoeverIsOnCallGetsOneListOfStaleAlertsADayInTheirDaytime) {
  Shop team(R"({"people": {"U1": {"zone": "Asia/Tokyo"}}})");
  team.apply(json::parse(kSecretIsPrivate));
  fire_and_acknowledge(team, "Disk");
  team.send_group({team.alert("secret", {{"severity", "error"}})});
  team.open("POST", team.last("ntfy").link());
  const crdt::WallTime nine_in_tokyo = std::chrono::floor<std::chrono::days>(team.now()) + 72h;
  EXPECT_THAT(news_at(team, nine_in_tokyo - 1min), IsEmpty());
  team.wait(1min);
  ASSERT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.last("ntfy").fields["priority"], 3);
  EXPECT_THAT(team.last("ntfy").call.body,
              AllOf(HasSubstr("2 stale alerts"), HasSubstr("Disk (shop), last reported"),
                    HasSubstr("close the alert"), HasSubstr("A private alert"),
                    Not(HasSubstr("secret")), Not(HasSubstr("/paging/ack"))));
  EXPECT_THAT(team.read("/on-call/warnings").dump(), HasSubstr("2 alerts are stale"));
  EXPECT_EQ(team.warning("stale-alerts"), "");

  team.say("Disk", "close");
  EXPECT_THAT(news_at(team, nine_in_tokyo + 5h), IsEmpty());
  EXPECT_THAT(news_at(team, nine_in_tokyo + 25h), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.last("ntfy").fields["title"], "1 stale alert to review");
  EXPECT_THAT(news_at(team, nine_in_tokyo + 48h + 13h), IsEmpty());
}

TEST(AlertNotices, AnUnansweredAlertIsAnnouncedOnceAndARoomThatHadItsPageIsNotToldAgain) {
  Shop team(kShopInAGap);
  team.apply(json::parse(R"({"services": {"shop": {"policy": "managers", "rooms": ["ops"]}}})"));
  team.slack.expel("CNEWS");
  team.trigger("Disk <!channel>");
  team.wait(50s);
  EXPECT_THAT(team.posts("unattended", "CNEWS"), IsEmpty());
  team.wait(20s);
  EXPECT_THAT(team.posts("unattended", "CNEWS"),
              ElementsAre(HasSubstr("Disk &lt;!channel&gt; (shop) is unattended")));
  EXPECT_EQ(team.count("discord"), 1U);
  news_at(team, team.now() + 2h);
  team.wait(70s);
  EXPECT_THAT(team.posts("unattended", "CNEWS"), SizeIs(1));
}

TEST(AlertNotices, InAGapTheRoomsHearOfUrgentAlertsOnly) {
  Shop team(kShopInAGap);
  team.apply(json::parse(kSecretIsPrivate));
  team.trigger("Slow", "info");
  team.wait(10s);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.posts("unattended", "CNEWS"), IsEmpty());
  team.send_group({team.alert("@everyone", {{"severity", "critical"}})});
  team.wait(10s);
  ASSERT_THAT(team.news(), ElementsAre("discord ops"));
  EXPECT_THAT(team.last("discord").call.body,
              AllOf(HasSubstr("HighErrorRate"), HasSubstr("is unattended"),
                    Not(HasSubstr("@everyone")), Not(HasSubstr("/paging/ack"))));
  team.send_group({team.alert("secret", {{"severity", "error"}})}, "other");
  team.wait(70s);
  ASSERT_THAT(team.news(), ElementsAre("discord ops"));
  EXPECT_THAT(team.last("discord").call.body, HasSubstr("A private alert is unattended"));
  EXPECT_THAT(team.posts("unattended", "CNEWS"), Not(Contains(HasSubstr("secret"))));
}

TEST(AlertNotices, AStormOfUnattendedAlertsMakesOnePostAMinute) {
  Shop team(kShopInAGap);
  news_at(team, std::chrono::floor<std::chrono::minutes>(team.now()) + 2min);
  std::vector<json> storm(120);
  for (std::size_t i = 0; i < storm.size(); ++i)
    storm[i] = team.alert("web" + std::to_string(i), {{"severity", "error"}});
  team.send_group(storm);
  team.wait(5s);
  for (int i = 0; i < 5; ++i) team.trigger("Disk" + std::to_string(i));
  team.wait(2min);
  EXPECT_THAT(team.posts("unattended", "CNEWS"),
              ElementsAre(AllOf(HasSubstr("120 alerts are unattended"), HasSubstr("and 110 more")),
                          AllOf(HasSubstr("\"5 alerts"), HasSubstr("Disk4"))));
  EXPECT_EQ(team.count("discord"), 2U);
}

}  // namespace
}  // namespace tests::paging
