// What a team needs to move from another pager: old keys, a trial, and that pager's ways to route.
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kFormerKey = "0123456789abcdef0123456789abcdef";

int enqueue(Shop& team, const std::string& key, const std::string& title, std::size_t peer = 0) {
  const json event{{"routing_key", key},
                   {"event_action", "trigger"},
                   {"dedup_key", title},
                   {"payload", {{"summary", title}, {"severity", "error"}}}};
  const int status = team.call("POST", "//v2/enqueue", event, {"", peer}).status;
  team.wait(1s);
  return status;
}

void fire_with(Shop& team, const std::string& title, const json& labels) {
  team.write("POST", "/alerts/generic",
             {{"title", title}, {"severity", "error"}, {"labels", labels}}, {team.token});
  team.wait(1s);
}

TEST(Changeover, AnOldKeySendsAlertsToItsServiceAndCanDoNothingElse) {
  Shop team;
  EXPECT_EQ(enqueue(team, kFormerKey, "Early"), 401);
  const json applied =
      team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"keys", {kFormerKey}}}}}}});
  team.wait(1s);
  EXPECT_EQ(enqueue(team, kFormerKey, "Disk", 2), 202);
  EXPECT_EQ(team.listed("Disk")["service"], "shop");
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.call("POST", "//v2/alerts", {{"message", "Load"}},
                      {std::string("GenieKey ") + kFormerKey})
                .status,
            202);
  EXPECT_EQ(team.call("GET", "/alerts", {}, {std::string("Bearer ") + kFormerKey}).status, 403);
  EXPECT_THAT(applied.dump() + team.read("/configuration?section=services").dump(),
              Not(HasSubstr(kFormerKey)));
  const json twice{{"services", {{"other", {{"policy", "checkout"}, {"keys", {kFormerKey}}}}}}};
  EXPECT_THAT(team.call("POST", "//apply", twice).reply.body, HasSubstr("shop"));
  EXPECT_THAT(
      team.apply({{"services", {{"shop", {{"policy", "checkout"}, {"trial", true}}}}}}).dump(),
      AllOf(HasSubstr("would page nobody"), HasSubstr("loses a key")));
  EXPECT_EQ(enqueue(team, kFormerKey, "Late"), 401);
}

TEST(AlertRecords, OnTrialSayWhomTheyWouldPageAndPageWhenItEnds) {
  Shop team(R"({"services": {"shop": {"trial": true}}, "safeguards": {"fallback": "managers"}})");
  team.trigger("Down", "critical");
  team.wait(3min);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.incidents(), IsEmpty());
  const json steps = team.listed("Down", 1)["would_page"];
  ASSERT_THAT(steps, SizeIs(2));
  EXPECT_EQ(steps[0]["people"][0]["id"], "U1");
  EXPECT_EQ(steps[1]["people"][0]["id"], "U2");
  EXPECT_THAT(team.read("/on-call/warnings").dump(),
              HasSubstr("on trial, so their alerts page nobody: shop"));
  team.apply({{"services", {{"shop", {{"policy", "checkout"}}}}}});
  team.wait(10s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann"));
}

TEST(Changeover, AManagerCanEndATrialButNotStartOneOrTakeAUserGroup) {
  Shop team(
      R"({"teams": {"ops": {"managers": ["U2"]}}, "services": {"shop": {"team": "ops",
      "trial": true}}})");
  const api::Via bob{team.sign_in_from_slack("U2")};
  const auto save = [&](const std::string& file) {
    return team.call("POST", "/configuration", json::parse(file), bob).reply;
  };
  EXPECT_EQ(save(R"({"services": {"shop": {"team": "ops", "policy": "checkout"}}})").status, 200);
  EXPECT_THAT(
      save(R"({"services": {"shop": {"team": "ops", "policy": "checkout", "trial": true}}})").body,
      HasSubstr("only an operator"));
  EXPECT_THAT(
      save(R"({"schedules": {"own": {"team": "ops", "layers": [], "slack_group": "security"}}})")
          .body,
      HasSubstr("only an operator"));
}

TEST(Changeover, RoutesCanNegateAndMatchRegularExpressions) {
  Shop team(R"({"services": {"shop": {"routes": [
      {"match": {"env": {"not": ["prod", ""]}}, "notify": false},
      {"match": {"host": {"regex": "db-[0-9]+", "not_regex": ".*9"}}, "policy": "managers"}]}}})");
  team.apply({{"safeguards", {{"fallback", "managers"}}}});
  team.send_group({team.alert("web-1", {{"env", "staging"}, {"severity", "critical"}})});
  team.wait(10s);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.incidents(), IsEmpty());
  fire_with(team, "Database", {{"env", "prod"}, {"host", "DB-12"}});
  EXPECT_THAT(team.news(), ElementsAre("ntfy cy"));
  for (const char* host : {"db-19", "my-db-12"}) {
    fire_with(team, host, {{"host", host}});
    EXPECT_THAT(team.news(), ElementsAre("ntfy ann")) << host;
  }
  const json wrong = json::parse(
      R"({"alerts": {"rules": [{"match": {"a": {"regex": "(?=x"}}, "ignore": true}]}})");
  EXPECT_THAT(team.call("POST", "//apply", wrong).reply.body, HasSubstr("RE2"));
}

TEST(Changeover, AStepNotifiesATeamOrTakesTurns) {
  Shop team(R"({"teams": {"ops": {"members": ["U1", "U2", "U3"]}},
      "policies": {"all": {"steps": [{"notify": [{"team": "ops"}]}]},
                   "turns": {"steps": [{"notify": [{"team": "ops"}], "take_turns": true}]}},
      "services": {"shop": {"policy": "all"}}})");
  team.trigger("First");
  EXPECT_THAT(team.news(), UnorderedElementsAre("ntfy ann", "ntfy bob", "ntfy cy"));
  team.apply({{"services", {{"shop", {{"policy", "turns"}}}}}});
  team.recover("First");
  std::ignore = team.news();
  for (std::size_t i = 0; i < 4; ++i) {
    team.trigger("Alert " + std::to_string(i), "error", i % 3);
    team.wait(2s);
  }
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob", "ntfy cy", "ntfy ann"));
}

TEST(Changeover, MaintenanceRecursAndWhatStillFiresPagesAtEachEnd) {
  Shop team;
  const auto start = std::chrono::floor<std::chrono::minutes>(team.now());
  const auto clock = [](crdt::WallTime time) { return slack::timestamp_text(time).substr(11, 5); };
  team.apply(
      {{"maintenance",
        {{"backup",
          {{"services", {"shop"}},
           {"hours", {{"zone", "UTC"}, {"from", clock(start)}, {"to", clock(start + 4min)}}}}}}}});
  for (const std::string title : {"Today", "Tomorrow"}) {
    team.trigger(title);
    team.wait(1min);
    EXPECT_THAT(team.news(), IsEmpty()) << title;
    team.wait(3min);
    EXPECT_THAT(team.news(), Contains("ntfy ann")) << title;
    team.recover(title);
    if (title == "Today") team.stop_until(start + 24h);
    team.wait(20s);
    std::ignore = team.news();
  }
}

TEST(Changeover, SupportHoursCanHoldUrgentAlerts) {
  Shop team;
  const auto opening = std::chrono::floor<std::chrono::minutes>(team.now() + 3min);
  const auto clock = [](crdt::WallTime time) { return slack::timestamp_text(time).substr(11, 5); };
  const json period{{"from", clock(opening)}, {"to", clock(opening + 1h)}};
  team.apply(
      {{"services",
        {{"shop",
          {{"policy", "checkout"},
           {"hours",
            {{"zone", "UTC"}, {"periods", json::array({period})}, {"hold_urgent", true}}}}}}}});
  team.trigger("Disk");
  team.wait(1min);
  EXPECT_THAT(team.news(), IsEmpty());
  team.wait(3min + 10s);
  EXPECT_THAT(team.news(), ElementsAre("ntfy ann", "ntfy bob"));
}

}  // namespace
}  // namespace tests::paging
