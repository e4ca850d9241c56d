// Every accepted alert is stored and can be listed, in a storm too.
#include "slack/features/alerts/show/storm.h"
#include "tests/node/replica/alerts/events.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

using alerts::resolve_key;
using alerts::trigger_key;

// Takes no time.
int post_key(Pager& team, const std::string& key, const std::string& status = "firing") {
  const json body{{"title", key}, {"key", key}, {"severity", "critical"}, {"status", status}};
  return team.post_alerts(body.dump(), 0, "generic").status;
}

// Fills a summary on a peer whose replies do not wait for the others. Returns its path.
std::string overfill_summary(Pager& team) {
  team.apply(json::parse(R"({"alerts": {"storm": {"max_incidents": 1},
                                        "rules": [{"page": "checkout"}]}})"));
  team.split_off(0);
  trigger_key(team, "First");
  for (std::size_t i = 1; i < slack::alerts::kSummaryGroupsMax + 15; ++i)
    post_key(team, "k" + std::to_string(i));
  team.wait(7s);
  return "/incidents/" + team.incidents().back().name;
}

void acknowledge_incidents(Pager& team) {
  for (const alerts::SeenIncident& incident : team.incidents())
    team.write("POST", "/incidents/" + incident.name + "/commands", {{"text", "ack"}});
  team.wait(6s);
  team.requests.clear();
}

TEST(AlertRecords, OneBeyondAFullSummaryIsStoredPagesAndEnds) {
  const app::OnePeer one_peer;
  Pager team;
  overfill_summary(team);
  acknowledge_incidents(team);
  EXPECT_THAT(team.attentions(), AllOf(SizeIs(215), testing::Each("acknowledged")));
  EXPECT_EQ(trigger_key(team, "Late"), "capped");
  team.wait(6s);
  ASSERT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.last("ntfy").fields["title"], "SEV1: Late");
  EXPECT_EQ(resolve_key(team, "Late"), "updated");
  team.wait(1min);
  EXPECT_THAT(team.received(), SizeIs(1));
  EXPECT_EQ(team.read("/alerts?state=resolved")["alerts"].at(0)["title"], "Late");
}

TEST(AlertRecords, ResolvingASummaryClosesWhatItHadAndANewStormIsNew) {
  const app::OnePeer one_peer;
  Pager team;
  const std::string summary = overfill_summary(team);
  acknowledge_incidents(team);
  EXPECT_EQ(team.read(summary)["firing_alerts"], 214);
  team.stop_until(team.now() + 7 * 24h);
  EXPECT_EQ(trigger_key(team, "Next"), "opened");
  EXPECT_EQ(trigger_key(team, "Storm"), "capped");
  EXPECT_THAT(team.incidents(), SizeIs(4));
  team.write("PATCH", summary, {{"phase", "resolved"}});
  team.wait(12s);
  EXPECT_THAT(team.attentions(), SizeIs(3));
}

TEST(AlertRecords, AnUnlistedAlertThatTheResolverDidNotHaveGoesOn) {
  Pager team;
  std::vector<json> alerts;
  while (alerts.size() < 52) alerts.push_back(team.alert(std::to_string(alerts.size())));
  team.deliver(alerts);
  team.split_off(2);
  alerts.push_back(team.alert("late"));
  team.deliver(alerts, 2);
  team.write("PATCH", "/incidents/" + team.only().name, {{"phase", "resolved"}, {"confirm", true}});
  team.rejoin();
  const json firing = team.read("/alerts")["alerts"];
  ASSERT_THAT(firing, SizeIs(1));
  EXPECT_EQ(firing[0]["title"], "HighErrorRate on late");
  EXPECT_FALSE(team.incidents().back().resolved);
}

TEST(AlertRecords, AreStoredWholeAndListedInPages) {
  Pager team;
  json alert = team.alert("web1", {{"severity", "critical"}});
  const std::string long_text(40'000, 'x');
  alert["annotations"] = {{"description", long_text}, {"runbook_url", "https://runbook.test/a"}};
  team.deliver({alert});
  trigger_key(team, "Disk", 1, "warning");
  const json first = team.read("/alerts?limit=1", {.peer = 2});
  const std::string id = first["alerts"].at(0)["id"];
  const json whole = team.read("/alerts/" + id, {.peer = 2});
  EXPECT_EQ(whole["annotations"]["description"], long_text);
  EXPECT_EQ(whole["labels"]["instance"], "web1");
  EXPECT_EQ(whole["links"][0]["url"], "https://runbook.test/a");
  const json second = team.read("/alerts?state=all&after=" + first.value("next", ""));
  EXPECT_EQ(second["alerts"].at(0)["title"], "Disk");
  EXPECT_EQ(second["next"], nullptr);
  EXPECT_THAT(team.read("/alerts?incident=" + whole.value("incident", ""))["alerts"], SizeIs(1));
  for (const char* query : {"state=open", "limit=0", "after=x", "status=firing"})
    EXPECT_EQ(team.call("GET", std::string("/alerts?") + query).status, 400) << query;
  EXPECT_EQ(team.call("GET", "/alerts/nothing").status, 404);
}

TEST(AlertRecords, PrivateOnesAreNamedOnlyToThoseWhoMaySeeThem) {
  Pager team(json::parse(R"({"alerts": {"storm": {"max_incidents": 1}, "rules": [
      {"match": {"team": "security"}, "private": true, "lead": "U2", "page": "checkout"}]}})"));
  team.fire("own", 0, {{"team", "security"}, {"instance", "vault-1"}});
  team.wait(2s);
  const std::string summary =
      team.fire("capped", 0, {{"team", "security"}, {"instance", "vault-2"}});
  team.fire("public");
  team.wait(10s);
  EXPECT_THAT(team.last("ntfy").fields.value("message", ""), HasSubstr("vault-2"));
  EXPECT_THAT(team.attentions(), SizeIs(3));
  EXPECT_THAT(team.read("/alerts", {kReader})["alerts"], SizeIs(1));
  EXPECT_THAT(team.read("/alerts", {team.sign_in_from_slack("U2")})["alerts"], SizeIs(2));
  const std::string shown = team.read(summary + "/timeline", {kReader}).dump() +
                            team.boards(team.incidents().back().channel).at(0);
  EXPECT_THAT(shown, AllOf(HasSubstr("A private alert"), Not(HasSubstr("vault"))));
}

TEST(AlertRecords, APublicReportOfAKeyRevealsNothingOfAPrivateOne) {
  for (const char* severity : {"warning", "error", "critical"}) {
    SCOPED_TRACE(severity);
    Pager team(json::parse(R"({"alerts": {"rules": [
        {"match": {"team": "security"}, "private": true, "lead": "U2", "page": "checkout"}]}})"));
    team.write("POST", "/alerts/generic",
               {{"key", "k"},
                {"title", "Breach"},
                {"severity", "error"},
                {"labels", {{"team", "security"}}}});
    team.wait(2s);
    const json answer = team.write("POST", "/alerts/generic",
                                   {{"key", "k"}, {"title", "Note"}, {"severity", severity}});
    team.wait(10s);
    const std::string timeline = "/incidents/" + answer.value("incident", "") + "/timeline";
    EXPECT_THAT(team.read("/alerts", {kReader}).dump() + team.read(timeline, {kReader}).dump(),
                Not(HasSubstr("Breach")));
    const bool is_urgent = std::string_view(severity) != "warning";
    EXPECT_THAT(team.attentions(), ElementsAre(is_urgent ? "escalating" : ""));
  }
}

TEST(AlertRecords, OneThatIsTooLargeToStoreWholeStillPages) {
  Pager team;
  team.fire("checkout", 0, {{"a", std::string(2 << 20, 'x')}});
  team.wait(2s);
  EXPECT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.read("/alerts")["alerts"].at(0)["title"], "HighErrorRate on web1");
}

TEST(AlertRecords, ATokenBeyondItsLimitCanStillRepeatAndResolve) {
  Pager team(json::parse(R"({"safeguards": {"alerts_per_hour": 60}})"));
  team.split_off(0);
  for (int i = 0; i < 60; ++i) ASSERT_EQ(post_key(team, std::to_string(i)), 200);
  const api::Answer refused = team.call("POST", "/alerts/generic", {{"title", "More"}});
  EXPECT_EQ(refused.status, 429);
  EXPECT_THAT(refused.reply.headers, Contains(testing::Pair("Retry-After", "61")));
  EXPECT_THAT(team.finding("refused-alerts"), HasSubstr("alerts_per_hour"));
  EXPECT_EQ(post_key(team, "0"), 200);
  EXPECT_EQ(post_key(team, "0", "resolved"), 200);
  team.write("POST", "/alerts/generic", {{"title", "Other"}}, {team.grant("other", "alerts")});
  team.wait(61s);
  EXPECT_EQ(post_key(team, "More"), 200);
}

}  // namespace
}  // namespace tests::paging
