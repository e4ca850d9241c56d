// An answer covers what the person saw: no later alert, no higher severity and no other team.
#include "tests/node/replica/alerts/events.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

using alerts::trigger_key;

const json kCriticalAlert{{"severity", "critical"}};

std::string last_text(const Pager& team) {
  const json& push = team.last("ntfy").fields;
  return push.value("title", "") + '\n' + push.value("message", "");
}

TEST(Answers, DoNotCoverAnAlertThatTheOtherSideOfAPartitionAdded) {
  Pager team;
  const json first = team.alert("web1", kCriticalAlert);
  team.deliver({first});
  team.wait(1s);
  const std::string link = team.last("ntfy").link();
  team.split_off(2);
  team.fault = [](const Request& request) {
    return request.peer == 2 ? std::optional(slack::HttpResult{503}) : std::nullopt;
  };
  team.deliver({first, team.alert("web2", kCriticalAlert)}, 2);
  EXPECT_THAT(team.open("POST", link).body, HasSubstr("out of reach"));
  team.cluster.heal();
  team.wait(20s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  EXPECT_THAT(last_text(team), AllOf(HasSubstr("web2"), Not(HasSubstr("web1"))));
  EXPECT_THAT(team.attentions(), UnorderedElementsAre("acknowledged", "escalating"));
}

TEST(Answers, DoNotCoverAHigherSeverityOnTheOtherSide) {
  for (const bool is_keyed : {false, true}) {
    SCOPED_TRACE(is_keyed);
    Pager team(json::parse(R"({"alerts": {"rules": [{"page": "checkout"}]}})"));
    team.split_off(2);
    team.fault = [](const Request& request) {
      return request.peer == 2 ? std::optional(slack::HttpResult{503}) : std::nullopt;
    };
    for (const auto& [peer, severity] : {std::pair(2U, "critical"), {0U, "warning"}}) {
      is_keyed ? trigger_key(team, "Disk", peer, severity)
               : team.deliver({team.alert("web1", {{"severity", severity}})}, peer);
    }
    team.wait(2s);
    team.open("POST", team.last("ntfy").link());
    team.cluster.heal();
    team.wait(30s);
    EXPECT_THAT(last_text(team), HasSubstr("SEV1: "));
    EXPECT_THAT(team.attentions(), Contains("escalating"));
  }
}

TEST(Answers, CoverTheAlertsThatTheMessageNames) {
  Pager team(json::parse(R"({"alerts": {"storm": {"max_incidents": 1}}})"));
  trigger_key(team, "First");
  trigger_key(team, "LedgerDown");
  team.wait(1s);
  const std::string ledger = team.last("ntfy").link();
  trigger_key(team, "PaymentsDown");
  team.wait(1s);
  EXPECT_THAT(last_text(team), AllOf(testing::StartsWith("SEV1: PaymentsDown"),
                                     HasSubstr("unanswered: LedgerDown")));
  team.open("POST", ledger);
  EXPECT_THAT(team.attentions(), UnorderedElementsAre("escalating", "acknowledged", "escalating"));
  trigger_key(team, "SearchDown");
  team.wait(1s);
  team.open("POST", team.last("ntfy").link());
  EXPECT_THAT(team.attentions(),
              UnorderedElementsAre("escalating", "acknowledged", "acknowledged", "acknowledged"));
}

TEST(Answers, ANewAlertIsSentAlthoughTheRemainingStepHasNobody) {
  Pager team(json::parse(R"({"schedules": {"empty": {"layers": []}},
      "policies": {"checkout": {"steps": [{"notify": [{"person": "U1"}], "wait": "1m"},
                                          {"notify": [{"schedule": "empty"}]}]}}})"));
  const json first = team.alert("web1", kCriticalAlert);
  team.deliver({first});
  team.wait(5s);
  team.deliver({first, team.alert("web2", kCriticalAlert)});
  team.wait(1s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  EXPECT_THAT(last_text(team), HasSubstr("web2"));
}

TEST(Answers, LeaveTheCallForHelpOfWhoeverGivesThem) {
  Pager team(json::parse(R"({"people": {"U3": {"contacts": [{"ntfy": "cy"}]}},
      "policies": {"database": {"steps": [{"notify": [{"person": "U3"}], "wait": "1m"}],
                                "repeat": 5}}})"));
  const std::string incident = team.fire();
  team.wait(5s);
  const std::string channel = team.only().channel;
  const auto states = [&] {
    const json pages = team.read(incident)["pages"];
    return std::pair<std::string, std::string>(pages[0]["state"], pages[1]["state"]);
  };
  team.ir("page database", "U1", 0, channel);
  team.wait(2s);
  for (int press = 0; press < 2; ++press)
    EXPECT_THAT(team.ir("ack", "U1", 0, channel), HasSubstr("goes on for database"));
  EXPECT_THAT(states(), testing::Pair("acknowledged", "escalating"));
  team.ir("ack", "U3", 0, channel);
  EXPECT_THAT(states(), testing::Pair("acknowledged", "acknowledged"));
}

TEST(Answers, OfOneTeamLeaveThePageOfAnother) {
  Pager team(json::parse(R"({"policies": {"second": {"steps": [{"notify": [{"person": "U2"}]}]}},
      "settings": {"severities": [{"name": "1", "label": "SEV1", "page": "second"}]}})"));
  const std::string incident = team.fire();
  team.wait(5s);
  team.ir("ack", "U1", 0, team.only().channel);
  EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
  team.write("POST", incident + "/commands", {{"text", "ack"}});
  EXPECT_THAT(team.attentions(), ElementsAre("acknowledged"));
}

TEST(Answers, DoNotCoverAnotherTeamThatALaterReportOfTheKeyNames) {
  Pager team(json::parse(R"({"policies": {"db": {"steps": [{"notify": [{"person": "U2"}]}]}},
      "alerts": {"rules": [{"match": {"team": "web"}, "page": "checkout"},
                           {"match": {"team": "db"}, "page": "db"}]}})"));
  trigger_key(team, "Down", 0, "warning", {{"team", "web"}});
  trigger_key(team, "Down", 1, "warning");
  team.wait(125s);
  EXPECT_THAT(team.attentions(), ElementsAre("unattended"));
  team.open("POST", team.last("ntfy").link());
  team.requests.clear();
  trigger_key(team, "Down", 2, "warning", {{"team", "db"}});
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy bob"));
  team.open("POST", team.last("ntfy").link());
  trigger_key(team, "Down", 0, "error");
  EXPECT_THAT(team.attentions(), ElementsAre("escalating"));
}

TEST(Answers, OfOutsidersLeaveAPrivateAlertInAPublicSummary) {
  Pager team(json::parse(R"({"alerts": {"storm": {"max_incidents": 1}, "rules": [
      {"match": {"team": "security"}, "private": true, "lead": "U1", "page": "checkout"}]}})"));
  team.fire("first");
  team.wait(2s);
  team.fire("capped", 0, {{"team", "security"}});
  team.wait(10s);
  const std::string channel = team.incidents().back().channel;
  EXPECT_THAT(team.ir("ack", "U3", 0, channel), HasSubstr("Only the people whom it pages"));
  team.command("resolve");
  team.wait(15s);
  EXPECT_THAT(team.attentions(), UnorderedElementsAre("unattended", "escalating"));
  EXPECT_THAT(team.incidents(), SizeIs(3));
}

TEST(Answers, ToTheFallbackTimeOutByItsOwnPolicy) {
  Pager team(json::parse(R"({"policies": {"checkout": {"ack_timeout": "30s"}},
      "alerts": {"rules": []}, "safeguards": {"fallback": "checkout"}})"));
  team.fire();
  team.wait(2s);
  team.open("POST", team.last("ntfy").link());
  team.wait(33s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
}

TEST(Answers, OfSomeoneWhoHasLeftAreRefused) {
  Pager team;
  team.fire();
  team.wait(1s);
  team.apply(json::parse(R"({"people": {"U1": {"deactivated": "2020-01-01T00:00:00Z"}}})"));
  EXPECT_EQ(team.open("POST", team.last("ntfy").link()).status, 404);
  team.wait(1min);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
}

TEST(Answers, ResolvingInSlackAsksFirstWhileAlertsFire) {
  Pager team;
  const json alert = team.alert("web1", kCriticalAlert);
  team.deliver({alert});
  team.wait(5s);
  const std::string channel = team.only().channel;
  for (const char* text : {"resolve", "false alarm"}) {
    EXPECT_THAT(team.ir(text, "U1", 0, channel),
                AllOf(HasSubstr("1 alert is still firing: HighErrorRate on web1"),
                      HasSubstr("Resolve anyway"), HasSubstr("Only acknowledge")));
  }
  team.act(team.slack.client().press_in_channel(team.now(), "U1", "Update the incident", channel));
  team.submit("U1", {{"phase", "resolved"}});
  EXPECT_FALSE(team.only().resolved);
  team.submit("U1", {});
  EXPECT_TRUE(team.only().resolved);
  team.command("reopen");
  team.command("resolve");
  EXPECT_TRUE(team.only().resolved);
  team.command("reopen");
  team.deliver({team.ended(alert)});
  EXPECT_THAT(team.ir("resolve", "U1", 0, channel), Not(HasSubstr("anyway")));
}

}  // namespace
}  // namespace tests::paging
