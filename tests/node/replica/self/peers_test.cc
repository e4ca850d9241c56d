// Self-alerts about peers and their findings.
#include "tests/node/replica/self/operated_shop.h"

namespace tests::paging {
namespace {

constexpr const char* kLonePeerC = "Peer c reaches no other peer";

void leave_c_alone(OperatedShop& team) {
  team.cluster.crash(0);
  team.cluster.crash(1);
}

TEST(SelfPeers, ADeadOneIsQuietAndALoneOneIsUrgent) {
  OperatedShop team;
  team.cluster.crash(0);
  team.idle(5min);
  EXPECT_THAT(team.own(2), ElementsAre("Muster cannot reach its peer a"));
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("muster peers remove")));
  team.cluster.crash(1);
  team.idle(5min);
  EXPECT_THAT(team.own(2), Contains(crdt::concat("!", kLonePeerC)));
  team.cluster.start(0);
  team.cluster.start(1);
  team.idle(2min);
  EXPECT_THAT(team.own(), IsEmpty());
  EXPECT_THAT(team.told(), SizeIs(2));
  EXPECT_THAT(team.incidents(), IsEmpty());
}

TEST(SelfPeers, ARollingRestartRaisesNothing) {
  OperatedShop team;
  for (std::size_t peer = 0; peer < 3; ++peer) {
    team.cluster.crash(peer);
    team.idle(3min);
    team.cluster.start(peer);
    team.idle(4s);
  }
  team.idle(7min);
  EXPECT_THAT(team.read("/alerts?state=all")["alerts"], IsEmpty());
}

TEST(SelfPeers, OneWhoseNetworkReturnsRingsNobody) {
  OperatedShop team(kOlgaUsesNtfy);
  team.trigger("Disk");
  team.split_off(2);
  team.fault = [](const Request& request) -> std::optional<slack::HttpResult> {
    if (request.peer != 2) return std::nullopt;
    return slack::HttpResult{.error = "Network is unreachable", .unsent = true};
  };
  team.idle(6min);
  EXPECT_THAT(team.own(2), SizeIs(2));
  team.fault = {};
  team.cluster.heal();
  team.wait(2min);
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("cannot reach its peer c")));
  EXPECT_THAT(team.own(), Not(Contains(HasSubstr("!"))));
}

std::string with_heartbeat(const char* every, const char* operator_id) {
  return json{{"people", {{"olga", nullptr}, {operator_id, {{"operator", true}}}}},
              {"heartbeats", {{"cron", {{"every", every}, {"grace", "1s"}, {"service", "shop"}}}}}}
      .dump();
}

TEST(SelfCutOffPage, AnOperatorWhomAHeartbeatHasWokenIsNotRungAgain) {
  for (const bool is_on_call : {true, false}) {
    OperatedShop team(with_heartbeat("3m30s", is_on_call ? "U1" : "U3"));
    leave_c_alone(team);
    team.idle(5min);
    EXPECT_THAT(team.own(2), ElementsAre(crdt::concat(is_on_call ? "" : "!", kLonePeerC)));
  }
}

TEST(SelfCutOffPage, HoldsBackOnlyAHeartbeatForTheSamePersonWhileItEscalates) {
  for (const bool is_on_call : {true, false}) {
    OperatedShop team(with_heartbeat("5m", is_on_call ? "U1" : "U3"));
    leave_c_alone(team);
    team.idle(6min);
    EXPECT_THAT(team.told("ann"), ElementsAre(HasSubstr(is_on_call ? kLonePeerC : "cron")));
    team.idle(5min);
    EXPECT_THAT(team.told("bob"), ElementsAre(HasSubstr("cron")));
  }
}

TEST(SelfFindings, OfOnePeerAreOneAlertThatTheOthersLeaveAlone) {
  OperatedShop team;
  team.set_free_space(2, 2);
  team.idle(5min);
  EXPECT_THAT(team.own(), IsEmpty());
  team.idle(5min);
  team.cluster.crash(2);
  team.cluster.start(2);
  team.set_free_space(2, 2);
  team.idle(10min);
  EXPECT_THAT(team.own(), ElementsAre(testing::StartsWith("Peer c: The disk")));
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("Free space")));
  team.set_free_space(1, 2);
  team.idle(8min);
  EXPECT_THAT(team.own(), SizeIs(1));
  EXPECT_THAT(team.told(), ElementsAre(testing::_, HasSubstr("Peer b")));
  team.set_free_space(1, 50);
  team.idle(2min);
  EXPECT_THAT(team.own(), ElementsAre(testing::StartsWith("Peer c: The disk")));
  team.cluster.crash(2);
  team.idle(5min);
  EXPECT_THAT(team.own(), ElementsAre("Muster cannot reach its peer c"));
}

TEST(SelfReadOnly, WakesTheOperatorEveryHourIfNoPeerCanWrite) {
  for (const bool has_slack : {false, true}) {
    OperatedShop team(has_slack ? R"({"people": {"olga": null, "U3": {"operator": true}}})" : "{}",
                      has_slack);
    const auto alarms = [&] {
      return has_slack ? team.posts("read-only", "DU3").size() : team.told().size();
    };
    team.idle(10s);
    leave_c_alone(team);
    team.cluster.store(2).set_disk_full(true);
    team.cluster.type(2, "add x");
    team.idle(3min);
    EXPECT_EQ(alarms(), 0);
    team.idle(55min);
    EXPECT_EQ(alarms(), 1);
    team.idle(10min);
    EXPECT_EQ(alarms(), 2);
  }
}

TEST(SelfReadOnly, TriesAgainWhileTheProviderFails) {
  OperatedShop team(kOlgaUsesNtfy);
  team.idle(10s);
  leave_c_alone(team);
  team.cluster.store(2).set_disk_full(true);
  team.cluster.type(2, "add x");
  team.fail("ntfy", 503);
  team.idle(7min);
  EXPECT_THAT(team.told(), IsEmpty());
  team.fault = {};
  team.idle(3min);
  EXPECT_THAT(team.told(), ElementsAre(HasSubstr("the disk of c is full")));
}

TEST(SelfUpgrade, WakesNobodyForEarlierTrouble) {
  OperatedShop team(R"({"people": {"U3": {"contacts": []}},
                        "services": {"shop": {"policy": "managers"}}})");
  team.trigger("Disk");
  for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
  // The store of a release without self-alerts has no row about its uptime.
  for (std::size_t peer = 0; peer < 3; ++peer) {
    crdt::LocalRows(team.cluster.store(peer).begin(), "alerts").erase("uptime");
    ASSERT_TRUE(team.cluster.store(peer).commit());
    team.cluster.start(peer);
  }
  team.idle(2min);
  EXPECT_THAT(team.own(), ElementsAre("Nobody can be paged for an alert"));
  team.trigger("Queue");
  team.idle(1min);
  EXPECT_THAT(team.own(), ElementsAre(testing::StartsWith("!Nobody")));
}

// The peers may share one machine.
TEST(SelfOutage, AHeartbeatIsAskedForOfSeveralPeersToo) {
  Shop team;
  EXPECT_THAT(team.doctor("no-heartbeat"), HasSubstr("heartbeat.url"));
}

TEST(SelfOutage, OfTheOnlyPeerIsReportedAndAHeartbeatIsAskedFor) {
  OperatedShop team;
  team.idle(30s);
  leave_c_alone(team);
  team.cluster.crash(2);
  team.cluster.config(2).gossip.peers.clear();
  team.cluster.config(2).app.of<slack::HeartbeatSettings>() = {};
  team.cluster.start(2);
  team.idle(6min);
  EXPECT_THAT(team.doctor("no-heartbeat", 2), HasSubstr("heartbeat.url"));
  EXPECT_THAT(team.own(2), IsEmpty());
  team.cluster.crash(2);
  team.cluster.pass(3h);
  team.cluster.start(2);
  team.idle(30s);
  EXPECT_THAT(team.doctor("recent-outage", 2), HasSubstr("Muster was down"));
  EXPECT_THAT(team.told(), ElementsAre(AllOf(HasSubstr("was down"), HasSubstr("heartbeat.url"))));
  team.cluster.set_ahead(2, 12h);
  team.idle(1min);
  EXPECT_THAT(team.own(2), IsEmpty());
}

}  // namespace
}  // namespace tests::paging
