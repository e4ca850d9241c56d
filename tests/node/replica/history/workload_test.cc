// The on-call report: what it counts, and that a month stays as it has ended.
#include "slack/domain/oncall/workload.h"
#include "crdt/repository/repository.h"
#include "slack/base/text/calendar.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

using slack::oncall::month_at;
using slack::oncall::month_text;

// Ann is always on call, and Bob is paged after a minute. Each test begins at noon in UTC on the
// second day of a month.
struct OnCallReport : testing::Test {
  OnCallReport() {
    team.apply(json::parse(R"({
      "people": {"U1": {"zone": "UTC", "contacts": [{"ntfy": "ann"}, {"webhook": true}]}},
      "schedules": {"days": {"layers": [{"start": "2020-01-06T09:00", "period": "1 week",
                                         "participants": ["U1"]}]}}})"));
    go_to(36h);
  }

  void go_to(std::chrono::hours after_start) {
    team.stop_until(slack::oncall::times_of(month).first + after_start);
    team.wait(10s);
  }

  void end_month() {
    team.stop_until(slack::oncall::times_of(month).second - 6min);
    team.wait(7min);
  }

  json report(const api::Via& via = {}) {
    return team.read("/on-call/report?month=" + month_text(month), via)["people"];
  }

  json row_of(const std::string& id, const api::Via& via = {}) {
    for (const json& row : report(via)) {
      if (row["person"]["id"] == id) return row;
    }
    return {{"pages", 0}, {"incident_hours", 0}};
  }

  void page_ann(const std::string& key, std::size_t peer = 0) {
    team.trigger(key, "critical", peer);
    team.wait(15s);
    team.recover(key, peer);
    team.wait(5s);
  }

  Shop team;
  slack::oncall::Month month = month_at(team.now()) + std::chrono::months(1);
};

TEST_F(OnCallReport, CountsEachUrgentPageOnceAndNightsUntilSix) {
  page_ann("noon");
  team.trigger("quiet", "info");
  go_to(53h);
  page_ann("five");
  go_to(54h);
  page_ann("six");
  const std::string incident = team.declare({{"title", "By hand"}});
  team.write("POST", incident + "/pages", {{"to", "U2"}});
  team.wait(10s);
  EXPECT_EQ(row_of("U1")["pages"], 3);
  EXPECT_EQ(row_of("U1")["night_pages"], 1);
  EXPECT_EQ(row_of("U2")["pages"], 1);
  EXPECT_EQ(row_of("U2")["hours"], 0);
  EXPECT_EQ(team.read("/insights/alerts")["people"][0]["at_night"], 1);
}

TEST_F(OnCallReport, CountsTimeInIncidentsFromTheFirstActionAndOnce) {
  team.ir("declare Checkout is down", "U1");
  team.slack.directory().add({"C2", "other", false, {slack::fake::kBotUserId, "U1"}});
  team.ir("declare Search is down", "U1", 0, "C2");
  team.wait(5s);
  go_to(38h);
  team.ir("add roll back", "U2");
  go_to(39h);
  EXPECT_NEAR(row_of("U1")["incident_hours"], 3, 0.02);
  team.ir("resolve", "U1");
  team.ir("resolve", "U1", 0, "C2");
  go_to(45h);
  team.ir("add write the postmortem", "U3");
  team.wait(1s);
  EXPECT_NEAR(row_of("U1", {.peer = 2})["incident_hours"], 3, 0.02);
  EXPECT_NEAR(row_of("U2")["incident_hours"], 1, 0.02);
  EXPECT_EQ(row_of("U3")["incident_hours"], 0);
}

TEST_F(OnCallReport, StaysTheSameAfterItsMonthWhateverChanges) {
  page_ann("disk");
  team.ir("declare Checkout is down", "U2");
  team.wait(5s);
  end_month();
  const json ended = report();
  const auto length = slack::oncall::times_of(month).second - slack::oncall::times_of(month).first;
  EXPECT_EQ(row_of("U1")["hours"], length / 1h);
  EXPECT_EQ(row_of("U1")["pages"], 1);
  EXPECT_NEAR(row_of("U2")["incident_hours"], static_cast<double>(length / 1h - 36), 0.1);

  team.ir("resolve", "U2");
  team.write("PATCH", "/incidents/T1/C1",
             {{"mark", "drill"},
              {"resolved_at", slack::timestamp_text(slack::oncall::times_of(month).first + 40h)}});
  team.apply(json::parse(R"({
    "people": {"U1": {"name": "Ann Roy", "zone": "Asia/Tokyo", "contacts": [{"ntfy": "ann"}]}},
    "schedules": {"days": null}})"));
  EXPECT_EQ(report(), ended);
  team.stop_until(team.now() + 40 * 24h);
  team.write("POST", "//forget", {{"channel", "T1/C1"}});
  team.wait(7min);
  EXPECT_THAT(team.read("/firings")["firings"], IsEmpty());
  EXPECT_EQ(report({.peer = 1}), ended);
}

TEST_F(OnCallReport, NewSchedulesTeamsAndHandlesLeaveAnEndedMonthAlone) {
  const json dee =
      json::parse(R"({"people": {"dee": {"name": "Dee"}}, "teams": {"pay": {"members": ["dee"]}},
      "schedules": {"late": {"layers": [{"start": "2020-01-06T09:00", "period": "1 week",
                                         "participants": ["dee"]}]}}})");
  team.apply(dee);
  end_month();
  const json ended = report();
  const std::string of_team = "/on-call/report?team=pay&month=" + month_text(month);
  const json in_team = team.read(of_team)["people"];
  ASSERT_THAT(in_team, SizeIs(1));

  team.stop_until(team.now() + 48h);
  team.apply(json::parse(R"({"people": {"dee": null}, "teams": {"pay": {"members": ["U1"]}},
      "schedules": {"late": null, "new": {"layers": [{"start": "2020-01-06T09:00",
                                          "period": "1 week", "participants": ["U3"]}]}}})"));
  team.apply({{"people", {{"dee", {{"name", "Another Dee"}}}}}});
  EXPECT_EQ(report(), ended);
  EXPECT_EQ(team.read(of_team)["people"], in_team);
  month += std::chrono::months(1);
  EXPECT_FALSE(row_of("P-dee").contains("hours"));
  EXPECT_GT(row_of("U3")["hours"], 600);
}

TEST_F(OnCallReport, GetsThePagesThatAnEarlierReleaseDidNotRecord) {
  page_ann("disk");
  team.wait(70s);
  team.cluster.crash(0);
  crdt::Repository repository({}, node::origin_of);
  repository.use(team.cluster.store(0).begin());
  ASSERT_TRUE(repository.open());
  const crdt::ReplicaId self{team.cluster.rng().next()};
  repository.begin_epoch(self);
  const std::string key = slack::oncall::workload_key(month, "U1");
  const crdt::Document document = repository.copy_of(key).value();
  ASSERT_THAT(slack::oncall::read_workload(document).pages, SizeIs(1));
  crdt::Edit edit(document, self, {crdt::request_id_of({key}), "earlier"},
                  {team.now().time_since_epoch().count()});
  slack::oncall::erase_workload(edit);
  ASSERT_TRUE(repository.apply({{{key, edit.finish()}}, {}}));
  ASSERT_TRUE(team.cluster.store(0).commit());
  team.cluster.start(0);
  team.wait(10s);
  EXPECT_EQ(row_of("U1")["pages"], 1);
}

TEST_F(OnCallReport, APurgedIncidentDoesNotCountForEver) {
  team.ir("declare Checkout is down", "U2");
  team.wait(6min);
  team.write("POST", "//forget", {{"channel", "T1/C1"}});
  go_to(48h);
  team.wait(6min);
  go_to(96h);
  EXPECT_LT(row_of("U2")["incident_hours"], 13);
}

TEST_F(OnCallReport, AddsUpBothSidesOfAPartition) {
  team.split_off(2);
  team.wait(20s);
  page_ann("here");
  page_ann("there", 2);
  team.cluster.heal();
  team.wait(30s);
  EXPECT_GE(row_of("U1")["pages"], 2);
  EXPECT_EQ(report({.peer = 2}), report());
}

TEST_F(OnCallReport, CountsAPrivateIncidentOnlyForThoseWhoSeeIt) {
  team.slack.directory().add({"C2", "secret", true, {slack::fake::kBotUserId, "U3"}});
  team.ir("declare A breach", "U3", 0, "C2");
  team.wait(5s);
  go_to(38h);
  EXPECT_NEAR(row_of("U3")["incident_hours"], 2, 0.02);
  EXPECT_EQ(row_of("U3", {kReader})["incident_hours"], 0);
  EXPECT_THAT(report({kReader}), SizeIs(1));
}

TEST_F(OnCallReport, RefusesABadQueryByName) {
  for (const std::string query : {"month=March", "month=2001-01", "month=2999-01", "format=xml",
                                  "team=nobody", "month=2026-01&from=2026-01-01"}) {
    const api::Answer answer = team.call("GET", "/on-call/report?" + query);
    EXPECT_EQ(answer.status, 400) << query;
    EXPECT_THAT(answer.reply.body, HasSubstr(query.substr(0, query.find('=')) + ": "));
  }
}

}  // namespace
}  // namespace tests::paging
