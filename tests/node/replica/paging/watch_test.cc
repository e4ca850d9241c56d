// What keeps the pager reachable, and what shows from outside that it works.
#include <set>

#include "crdt/repository/keyspace.h"
#include "slack/features/alerts/heartbeats/settings.h"
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

std::string alert_readiness(Pager& team, std::size_t peer) {
  return team.open("GET", "/readyz?for=alerts", peer).body;
}

void send_own_heartbeats(slack::AppSettings& app) {
  app.of<slack::HeartbeatSettings>() = {"https://monitor.test/ping", 5s};
}

std::set<std::size_t> peers_that_beat(Pager& team) {
  team.wait(1s);
  team.requests.clear();
  team.wait(12s);
  std::set<std::size_t> peers;
  for (const Request& one : team.requests) {
    if (one.channel == "heartbeat") peers.insert(one.peer);
  }
  return peers;
}

// The sum over all peers of the line of /metrics that starts with `series`.
double metric_total(Pager& team, const std::string& series) {
  double total = 0;
  for (std::size_t peer = 0; peer < 3; ++peer) {
    const std::string text = team.metrics(peer);
    const std::size_t at = text.find("\nmuster_" + series + ' ');
    EXPECT_NE(at, std::string::npos) << series;
    if (at != std::string::npos) total += std::stod(text.substr(text.find(' ', at)));
  }
  return total;
}

TEST(Watch, PeersWhoseClocksAreSlowTakeAlertsPageAndBeat) {
  Pager team(json::object(), send_own_heartbeats);
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.set_ahead(peer, -90s);
  for (std::size_t i = 0; i < 15; ++i) {
    team.ir("list", "U1", i % 3);
    team.wait(400ms);
  }
  for (std::size_t peer = 0; peer < 3; ++peer) {
    EXPECT_EQ(team.open("GET", "/readyz", peer).body, "clock\n");
    EXPECT_EQ(alert_readiness(team, peer), "ready\n");
  }
  team.fire();
  team.wait(2s);
  ASSERT_THAT(team.received(), ElementsAre("ntfy ann"));
  EXPECT_EQ(team.open("POST", team.last("ntfy").link(), 1).status, 200);
  EXPECT_THAT(peers_that_beat(team), SizeIs(3));
  team.wait(1min);
  EXPECT_THAT(team.received(), IsEmpty());
}

TEST(Watch, APeerThatStopsOrCannotWriteTakesNoAlertsAndSendsNoHeartbeat) {
  Pager team(json::object(), send_own_heartbeats);
  static_cast<void>(team.cluster.driver(1).submit(node::Draining{}));
  team.cluster.store(2).set_disk_full(true);
  team.fire();
  EXPECT_THAT(peers_that_beat(team), ElementsAre(0));
  EXPECT_EQ(alert_readiness(team, 1), "draining\n");
  EXPECT_EQ(alert_readiness(team, 2), "read-only\n");
  team.cluster.store(2).set_disk_full(false);
  EXPECT_THAT(peers_that_beat(team), ElementsAre(0, 2));
}

TEST(Watch, APeerWithCorruptRulesTakesNoAlertsAndSendsNoHeartbeat) {
  Pager team(json::object(), send_own_heartbeats);
  team.cluster.crash(2);
  crdt::Transaction& txn = team.cluster.store(2).begin();
  txn.put(crdt::keyspace::document_header("config/incident/alerts"), "damaged");
  ASSERT_TRUE(team.cluster.store(2).commit());
  team.split_off(2);
  team.cluster.start(2);
  team.wait(5s);
  EXPECT_EQ(team.call("POST", "/alerts/generic", {{"title", "Down"}}, {.peer = 2}).status, 503);
  EXPECT_EQ(alert_readiness(team, 2), "damaged\n");
  EXPECT_THAT(peers_that_beat(team), ElementsAre(0, 1));
  team.cluster.heal();
  team.wait(30s);
  EXPECT_THAT(peers_that_beat(team), SizeIs(3));
}

TEST(Watch, EveryAlertRouteWaitsForThePeersThatItsSenderAsksFor) {
  Pager team(json::parse(R"({"heartbeats": {"backup": {"every": "1h"}}})"));
  const json group{{"groupKey", "g"}, {"alerts", json::array({team.alert("web1")})}};
  const std::vector<std::pair<std::string, json>> deliveries{
      {"/alerts/alertmanager", group},
      {"/alerts/grafana", group},
      {"/alerts/generic", {{"title", "Down"}, {"key", "a"}}},
      {"//v2/alerts", {{"message", "Down"}, {"alias", "b"}}},
      {"//v2/alerts/b/close", json::object()},
      {"/alerts/heartbeats/backup", {}}};
  for (const auto& [path, body] : deliveries) {
    SCOPED_TRACE(path);
    const api::Answer answer = team.call("POST", path + "?wait=all", body);
    EXPECT_EQ(answer.status, path.starts_with("//v2") ? 202 : 200);
    EXPECT_THAT(answer.body.at("wait").at("durable_on"), SizeIs(3));
    EXPECT_FALSE(team.call("POST", path, body).body.contains("wait"));
  }
  EXPECT_EQ(team.read("/alerts/heartbeats/backup?wait=2")["wait"]["satisfied"], true);
}

TEST(Watch, AWaitThatTimesOutSaysSoAlsoWhenTheDeliveryIsRepeated) {
  Pager team;
  team.split_off(2);
  const json event{{"title", "Down"}, {"key", "a"}, {"severity", "critical"}};
  for (int attempt = 0; attempt < 2; ++attempt) {
    const crdt::Instant began = team.cluster.now().steady;
    const json wait = team.write("POST", "/alerts/generic?wait=all&timeout=700ms", event)["wait"];
    EXPECT_GE(team.cluster.now().steady - began, 700ms);
    EXPECT_EQ(wait["satisfied"], false);
    EXPECT_THAT(wait["not_on"], SizeIs(1));
  }
  EXPECT_THAT(team.incidents(1), SizeIs(1));
}

TEST(Watch, AnInvalidWaitIsRefusedBeforeAnythingIsStored) {
  Pager team(json::parse(R"({"heartbeats": {"backup": {"every": "1h"}}})"));
  for (const std::string query : {"?wait=4", "?wait=most", "?wait=all&timeout=2m"}) {
    EXPECT_EQ(team.call("POST", "/alerts/generic" + query, {{"title", "Down"}}).status, 400);
    EXPECT_EQ(team.call("POST", "/alerts/heartbeats/backup" + query).status, 400);
  }
  EXPECT_THAT(team.incidents(), IsEmpty());
  EXPECT_EQ(team.read("/heartbeats")["heartbeats"][0]["state"], "new");
  EXPECT_THAT(team.finding("refused-alerts"), HasSubstr("timeout must be"));
}

TEST(Watch, MetricsShowEachProviderAndTheTimeToAPage) {
  Pager team;
  EXPECT_EQ(metric_total(team, R"(provider_attempts_failed_total{provider="ntfy"})"), 0);
  team.fault = [](const Request&) { return slack::HttpResult{500}; };
  team.fire();
  team.wait(12s);
  const auto failures = static_cast<double>(team.requests.size());
  team.fault = {};
  team.wait(55s);
  ASSERT_THAT(team.received(), ElementsAre("ntfy ann", "ntfy bob"));
  EXPECT_EQ(metric_total(team, R"(provider_attempts_failed_total{provider="ntfy"})"), failures);
  EXPECT_EQ(metric_total(team, R"(provider_messages_sent_total{provider="ntfy"})"), 2);
  EXPECT_EQ(metric_total(team, R"(provider_messages_sent_total{provider="sms"})"), 0);
  // Only Ann's push was late. Bob's was due when his step began, and both got a direct message.
  EXPECT_EQ(metric_total(team, R"(page_delay_seconds_bucket{le="2.5"})"), 3);
  EXPECT_EQ(metric_total(team, R"(page_delay_seconds_bucket{le="10"})"), 3);
  EXPECT_EQ(metric_total(team, R"(page_delay_seconds_bucket{le="60"})"), 4);
  EXPECT_EQ(metric_total(team, "page_delay_seconds_count"), 4);
  EXPECT_GE(metric_total(team, "page_delay_seconds_sum"), 12);
}

}  // namespace
}  // namespace tests::paging
