// What each kind of source means for an answer, and what an unknown status means.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

// An acknowledgement lasts for a minute, unless a test says otherwise.
struct SourceKinds : testing::Test {
  void send(const json& body, const std::string& source = "generic") {
    EXPECT_EQ(team.send_body(body.dump(), source).status / 100, 2);
  }
  // Ann is rung, and answers.
  void answer() {
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
    team.open("POST", team.last("ntfy").link());
    team.wait(1s);
  }
  void pass_to(crdt::WallTime time) {
    team.stop_until(time);
    team.wait(5s);
  }
  void hold_answers_for_a_day() { team.apply({{"safeguards", {{"ack_timeout", "24h"}}}}); }
  std::string reason(const std::string& title) {
    return team.listed(title)["silence"].value("reason", "");
  }
  std::string history(const std::string& title) {
    return team.read("/alerts/" + team.listed(title).value("id", "") + "/history").dump();
  }

  Shop team{R"({"safeguards": {"ack_timeout": "1m"}})"};
  const json kuma{{"heartbeat", {{"status", 0}}}, {"monitor", {{"id", 4}, {"name", "Site"}}}};
};

TEST_F(SourceKinds, AnEventAfterThreeHoursEndsAnAcknowledgementButNotASnooze) {
  hold_answers_for_a_day();
  team.trigger("Backup");
  answer();
  pass_to(team.now() + 170min);
  team.trigger("Backup");
  EXPECT_THAT(team.news(), IsEmpty());
  pass_to(team.now() + 3h);
  EXPECT_EQ(team.trigger("Backup", "error", 1)["action"], "repeated");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("It has happened again"));
  team.say("Backup", "snooze 12h");
  pass_to(team.now() + 7h);
  team.trigger("Backup");
  EXPECT_EQ(reason("Backup"), "snoozed");
}

TEST_F(SourceKinds, ANewTextWithoutAKeyEndsAnAcknowledgementOnceAnHour) {
  hold_answers_for_a_day();
  const auto fail = [&](const char* why) { send({{"title", "Backup"}, {"description", why}}); };
  fail("Mon 2 Mar 02:00:11: 17 files are locked (job 4f2a)");
  answer();
  fail("Tue 3 Apr 03:10:00: 4 files are locked (job 77b1)");
  EXPECT_THAT(team.news(), IsEmpty());
  fail("The disk is full");
  answer();
  fail("The password has expired");
  EXPECT_THAT(team.news(), IsEmpty());
  pass_to(team.now() + 1h);
  fail("The password has expired");
  answer();

  for (const char* why : {"One", "Another"}) {
    send({{"title", "Sync"}, {"key", "sync"}, {"description", why}});
    if (std::string_view(why) == "One") answer();
  }
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST_F(SourceKinds, AnotherHostIsANewText) {
  hold_answers_for_a_day();
  for (const char* host : {"host db1", "host db2"}) {
    send({{"title", "Backup failed"}, {"description", host}});
    answer();
  }
}

TEST_F(SourceKinds, AJobThatFailsAgainAfterThreeHoursRings) {
  hold_answers_for_a_day();
  team.apply({{"heartbeats", {{"backup", {{"every", "1d"}, {"service", "shop"}}}}}});
  const auto fail_after = [&](std::chrono::minutes pause) {
    pass_to(team.now() + pause);
    team.write("POST", "/alerts/heartbeats/backup/fail", json::object());
    team.wait(5s);
  };
  fail_after(1min);
  answer();
  fail_after(170min);
  EXPECT_THAT(team.news(), IsEmpty());
  fail_after(180min);
  answer();
}

TEST_F(SourceKinds, AnEditThatMakesAStaleAlertUrgentWaitsForItsNextReport) {
  team.trigger("Backup", "warning");
  answer();
  pass_to(team.now() + std::chrono::days(20));
  EXPECT_EQ(reason("Backup"), "stale");
  static_cast<void>(team.news());  // The list of stale alerts.
  team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"urgent", {"1", "2", "3"}}}}}}});
  team.wait(5s);
  EXPECT_EQ(reason("Backup"), "stale");
  EXPECT_THAT(team.news(), IsEmpty());
  team.trigger("Backup", "warning");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST_F(SourceKinds, AnAlertThatIsReportedOncePagesWhenItsAnswerEndsAndOffersClose) {
  send(kuma);
  EXPECT_THAT(team.open("GET", team.last("ntfy").link()).body, Not(HasSubstr("do=close")));
  answer();
  team.wait(1min);
  EXPECT_EQ(team.news().back(), "ntfy ann");
  EXPECT_THAT(team.last("ntfy").text(), HasSubstr("If the problem is over, close it."));
  const std::string link = team.last("ntfy").link();
  EXPECT_THAT(team.open("GET", link).body, HasSubstr("do=close"));
  EXPECT_THAT(team.open("POST", link + "&do=close", 1).body, HasSubstr("Closed."));
  team.wait(70s);
  EXPECT_EQ(team.listed("Site is down")["state"], "closed");
  EXPECT_THAT(team.news(), IsEmpty());
}

TEST_F(SourceKinds, TheHistorySaysThatTheAnswerHasEnded) {
  team.send_group({team.alert("db")});
  answer();
  team.trigger("Backup");
  answer();
  team.wait(70s);
  EXPECT_EQ(reason("HighErrorRate on db"), "next_report");
  EXPECT_THAT(history("HighErrorRate on db"), HasSubstr("has ended, and it pages with its next"));
  EXPECT_EQ(reason("Backup"), "stale");
  EXPECT_THAT(history("Backup"), HasSubstr("its acknowledgement has ended"));
}

TEST_F(SourceKinds, OnlyTheReminderOfAnEventCostsAText) {
  team.apply(json::parse(R"({"people": {"dan": {"contacts": [{"sms": "+15005550001"}]}},
      "policies": {"checkout": {"steps": [{"notify": [{"person": "dan"}]}]}}})"));
  for (const json& body : {kuma, json{{"title", "Backup"}}}) {
    send(body);
    team.open("POST", team.last("sms").link());
    team.wait(50s);
    EXPECT_EQ(team.last("sms").text().contains("Reminder"), body != kuma);
    team.say(body == kuma ? "Site is down" : "Backup", "close");
  }
}

TEST_F(SourceKinds, AMappingStatesItsKindWhichCanDependOnTheBody) {
  const auto with_kind = [](const json& kind) {
    return json{{"sources", {{"probe", {{"title", "${name}"}, {"kind", kind}}}}}};
  };
  for (const json& wrong : {json("often"), json{{"from", "${a}"}, {"map", {{"*", "often"}}}}}) {
    EXPECT_THAT(team.call("POST", "//apply", with_kind(wrong)).reply.body,
                HasSubstr("kind: expected repeats, once, events"));
  }
  EXPECT_THAT(team.apply(with_kind("Once"))["warnings"].dump(), Not(HasSubstr("placeholder")));
  team.apply(with_kind({{"from", "${type}"}, {"map", {{"check", "once"}, {"*", "events"}}}}));
  for (const char* type : {"check", "log"}) {
    send({{"name", type}, {"type", type}}, "probe");
    answer();
  }
  team.wait(1min);
  EXPECT_EQ(team.listed("check")["attention"], "escalating");
  EXPECT_EQ(reason("log"), "stale");
}

TEST_F(SourceKinds, AnUnknownStatusFiresAndKeepsTheKeyTheSeverityAndTheLabels) {
  send({{"title", "Disk"}, {"key", "d"}, {"status", "DOWNTIMESTART"}});
  EXPECT_TRUE(team.listed("Disk").is_null());
  send({{"title", "Deploy"}, {"key", "x"}, {"severity", "info"}, {"status", "completed"}});
  send({{"key", "x"}, {"status", "fixed"}});
  EXPECT_EQ(team.listed("Deploy")["urgent"], false);
  static_cast<void>(team.news());

  send({{"title", "Disk"}, {"key", "d"}, {"severity", "error"}, {"labels", {{"env", "prod"}}}});
  answer();
  send({{"key", "d"}, {"status", "fixed"}});
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_EQ(reason("Disk"), "acknowledged");
  EXPECT_THAT(team.read("/alerts/" + team.listed("Disk").value("id", "")).dump(),
              AllOf(HasSubstr("prod"), HasSubstr("is unknown, so the alert counts as firing")));
  EXPECT_THAT(team.read("/alerts")["alerts"], SizeIs(2));
}

}  // namespace
}  // namespace tests::paging
