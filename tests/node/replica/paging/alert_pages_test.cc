// Which alerts share a page.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

const json kCriticalLabel{{"severity", "critical"}};
const json kWarningLabel{{"severity", "warning"}};
const json kPagingSeverity = json::parse(R"({
  "settings": {"severities": [{"name": "1", "label": "SEV1", "page": "checkout"},
                              {"name": "2", "label": "SEV2"}, {"name": "3", "label": "SEV3"}]},
  "alerts": {"rules": [
    {"match": {"severity": "critical"}, "severity": "1"},
    {"match": {"severity": "warning"}, "severity": "3", "page": "checkout"}]}})");

TEST(AlertPages, AlertsThatArriveTogetherShareAPageAndALaterOneGetsItsOwn) {
  Pager team;
  std::vector<json> firing{team.alert("web1", kCriticalLabel), team.alert("web2", kCriticalLabel)};
  team.deliver(firing);
  team.wait(40s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_THAT(team.last("ntfy").fields.dump(),
              AllOf(HasSubstr("2 alerts"), HasSubstr("web1"), HasSubstr("web2")));
  firing.front() = team.ended(firing.front());
  firing.push_back(team.alert("web3", kCriticalLabel));
  team.deliver(firing);
  team.wait(25s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.last("ntfy").fields.dump(), AllOf(HasSubstr("web2"), Not(HasSubstr("web1"))));
}

TEST(AlertPages, ASeveritysPageFollowsItsAlerts) {
  Pager team(kPagingSeverity);
  const json first = team.alert("web1", kCriticalLabel);
  team.deliver({first});
  team.wait(1s);
  team.open("POST", team.last("ntfy").link());
  const json second = team.alert("web2", kCriticalLabel);
  team.deliver({first, second});
  team.wait(1s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
  team.deliver({first, team.ended(second)});
  team.wait(2min);
  EXPECT_THAT(team.received(), SizeIs(2));
  const json body{{"groupKey", "other"}, {"alerts", json::array({first})}};
  EXPECT_EQ(team.write("POST", "/alert-rules/test", body)["alerts"][0]["page"], "checkout");
}

TEST(AlertPages, TheEndOfAWarningDoesNotStopThePageOfAnotherCause) {
  for (const bool typed : {false, true}) {
    SCOPED_TRACE(typed);
    Pager team(kPagingSeverity);
    const json warning = team.alert("web1", kWarningLabel);
    std::vector<json> alerts{warning};
    team.deliver(alerts);
    team.wait(5s);
    if (typed) {
      team.command("sev 1");
    } else {
      alerts.push_back(team.alert("web2", kCriticalLabel));
      team.deliver(alerts);
    }
    team.wait(1s);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann"));
    alerts.front() = team.ended(warning);
    team.deliver(alerts);
    team.wait(1min);
    EXPECT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy ann", "ntfy bob"));
  }
}

TEST(AlertPages, ANewAlertPagesOnceWhenTheTimelineIsFull) {
  Pager team;
  std::vector<json> firing;
  firing.reserve(56);
  for (int i = 0; i < 55; ++i) firing.push_back(team.alert(std::to_string(i), kCriticalLabel));
  for (std::size_t pages = 1; pages <= 2; ++pages) {
    team.deliver(firing);
    team.wait(2s);
    team.open("POST", team.last("ntfy").link());
    team.wait(5s);
    team.deliver(firing, 1);
    team.wait(2s);
    EXPECT_THAT(team.received(), SizeIs(pages));
    firing.push_back(team.alert("late", kCriticalLabel));
  }
}

TEST(AlertPages, AnAlertPagesWhenItJoinsAGroupInAStormsSummary) {
  Pager team(json::parse(R"({"alerts": {"storm": {"max_incidents": 1, "minutes": 10},
      "rules": [{"match": {"team": "shop"}, "page": "checkout"}]}})"));
  const json quiet = team.alert("web1", kWarningLabel);
  const json paging = team.alert("web2", {{"severity", "warning"}, {"team", "shop"}});
  team.deliver({quiet}, 0, "a");
  EXPECT_EQ(team.deliver({quiet}, 0, "b"), "capped");
  for (int delivery = 0; delivery < 2; ++delivery) {
    team.deliver({quiet, paging}, 0, "b");
    team.wait(2s);
    ASSERT_THAT(team.received(), ElementsAre("ntfy ann"));
    team.open("POST", team.last("ntfy").link());
  }
}

// The group "b" goes to a storm's summary, and gets its own incident when the storm is over.
class MovedAlert : public testing::Test {
 protected:
  MovedAlert() { team.deliver({team.alert("web0", kWarningLabel)}, 0, "a"); }
  void fire() { EXPECT_EQ(team.deliver({alert}, 0, "b"), "capped"); }
  void move() { EXPECT_EQ(team.deliver({alert}, 0, "b"), "opened"); }

  Pager team{json::parse(R"({"alerts": {"storm": {"max_incidents": 1, "minutes": 2},
      "rules": [{"match": {"team": "shop"}, "page": "checkout"}]}})")};
  json labels{{"severity", "warning"}, {"team", "shop"}};
  json alert = team.alert("web1", labels);
};

TEST_F(MovedAlert, StillSendsTheMessagesThatAnOutageHasHeldUp) {
  team.fault = [](const Request&) { return slack::HttpResult{503}; };
  fire();
  team.wait(3min);
  move();
  team.wait(5s);
  team.fault = {};
  team.wait(8s);
  EXPECT_THAT(team.received(), UnorderedElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_THAT(team.last("ntfy").fields.dump(), HasSubstr("web1"));
  team.open("POST", team.last("ntfy").link());
  team.wait(1s);
  EXPECT_THAT(team.attentions(), Contains("acknowledged"));
}

TEST_F(MovedAlert, KeepsItsAnswerWhenTheSummaryDropsOldPages) {
  fire();
  team.wait(1s);
  team.open("POST", team.last("ntfy").link());
  team.wait(100s);
  EXPECT_EQ(team.deliver({team.alert("web2", kWarningLabel)}, 0, "same summary"), "capped");
  team.wait(30s);
  move();
  for (int i = 0; i < 25; ++i) {
    const json other = team.alert("other" + std::to_string(i), labels);
    ASSERT_EQ(team.deliver({other}, 0, "c"), "capped");
    team.wait(1s);
    team.deliver({team.ended(other)}, 0, "c");
    team.wait(1s);
  }
  EXPECT_THAT(team.attentions(), Contains("acknowledged"));
}

}  // namespace
}  // namespace tests::paging
