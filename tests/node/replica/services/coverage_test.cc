// `doctor` fails for a missing route only where an alert would need it.
#include "tests/node/replica/services/shop.h"

namespace tests::paging {
namespace {

constexpr const char* kHeartbeatOfShop =
    R"({"heartbeats": {"backup": {"every": "1d", "grace": "2h", "service": "shop"}}})";

TEST(MissingRoutes, AreNoProblemForATeamThatPagesOnlyByHand) {
  Pager team(json{{"alerts", nullptr}});
  EXPECT_EQ(team.warning("severity-pages-nobody"), "");
  team.grant("monitor", "alerts");
  team.apply(json::parse(R"({"heartbeats": {"cron": {"every": "1d"}}})"));
  team.grant("cron", "alerts");
  team.fire();
  team.wait(1min);
  EXPECT_EQ(team.warning("severity-pages-nobody"), "");
  EXPECT_THAT(team.doctor("severity-pages-nobody"), HasSubstr("`notify: false`"));
  team.apply(json::parse(R"({"alerts": {"rules": [
      {"match": {"severity": "error"}, "page": "checkout"}]}})"));
  EXPECT_THAT(team.warning("severity-pages-nobody"), HasSubstr("critical alerts do not page"));
}

TEST(MissingRoutes, AreNoProblemForAHeartbeatWithAServiceOrForItsToken) {
  Shop team(kHeartbeatOfShop);
  EXPECT_EQ(team.warning("severity-pages-nobody"), "");
  const std::string token = team.grant("backups", "alerts");
  EXPECT_EQ(team.warning("severity-pages-nobody"), "");
  team.read("/alerts/heartbeats/backup", {token, 1});
  team.wait(1s);
  EXPECT_EQ(team.warning("severity-pages-nobody"), "");
}

TEST(MissingRoutes, AreAProblemForAMonitorBesideAHeartbeat) {
  Shop team(kHeartbeatOfShop);
  team.read("/alerts/heartbeats/backup", {team.token});
  team.grant("alertmanager", "alerts");
  EXPECT_THAT(team.warning("severity-pages-nobody"), HasSubstr("critical alerts do not page"));
}

TEST(MissingRoutes, AreAProblemOnceACriticalAlertHasPagedNobody) {
  Shop team(kHeartbeatOfShop);
  team.fire();
  team.wait(1min);
  EXPECT_THAT(team.news(), IsEmpty());
  EXPECT_THAT(team.warning("severity-pages-nobody"), HasSubstr("critical alerts do not page"));
}

TEST(MissingRoutes, AreAProblemForAHeartbeatWithoutItsService) {
  Shop team(kHeartbeatOfShop);
  team.apply(json::parse(R"({"heartbeats": {"cron": {"every": "1d"}}})"));
  EXPECT_THAT(team.warning("severity-pages-nobody"), HasSubstr("for them: cron. Nobody is paged"));
  EXPECT_THAT(team.apply(json::parse(R"({"services": {"shop": null}})"))["warnings"].dump(),
              HasSubstr("The heartbeat backup is for the service shop, which does not exist"));
}

TEST(MissingRoutes, AreNoProblemForAHeartbeatThatARuleRoutesOrThatIsNotUrgent) {
  Shop team(R"({"alerts": {"rules": [{"match": {"heartbeat": "cron", "team": "db",
      "integration": "heartbeat", "alertname": "HeartbeatMissing"}, "service": "shop"}]},
      "heartbeats": {"cron": {"every": "1d", "severity": "critical", "labels": {"team": "db"}},
                     "report": {"every": "1d", "severity": "info"}}})");
  EXPECT_EQ(team.warning("severity-pages-nobody"), "");
  team.apply(json::parse(R"({"heartbeats": {"cron": {"every": "1d", "severity": "critical"}}})"));
  EXPECT_THAT(team.warning("severity-pages-nobody"), HasSubstr("for them: cron."));
}

TEST(MissingRoutes, AreNoProblemIfALabelSelectsTheService) {
  Shop team(R"({"alerts": {"rules": [{"service": {"label": "team"}}]}})");
  team.grant("alertmanager", "alerts");
  EXPECT_EQ(team.warning("severity-pages-nobody"), "");
}

}  // namespace
}  // namespace tests::paging
