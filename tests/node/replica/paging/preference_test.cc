// Which side of a partition asks for the traffic, and how a cut-off peer's links name it.
#include "tests/node/replica/paging/pager.h"

namespace tests::paging {
namespace {

using testing::Each;

std::vector<std::string> checks_of(ReplicaCluster& cluster,
                                   const std::string& purpose = "preferred") {
  std::vector<std::string> all;
  for (std::size_t peer = 0; peer < cluster.size(); ++peer) {
    const node::HttpReply reply = cluster.ask(peer, ReplicaCluster::get("/readyz?for=" + purpose));
    EXPECT_EQ(reply.status, reply.body == "ready\n" ? 200 : 503);
    all.push_back(reply.body.substr(0, reply.body.size() - 1));
  }
  return all;
}

void cut_off_last_peer(Pager& team) {
  team.cluster.cut(0, 2);
  team.cluster.cut(1, 2);
  team.wait(5s);
}

// A status of 0 is a timeout. Slack is a provider too, and fails in any case.
void fail_requests_if(Pager& team, int status, const std::function<bool(const Request&)>& fails) {
  team.outage = true;
  team.fault = [=](const Request& request) {
    return fails(request) ? std::optional(slack::HttpResult{status}) : std::nullopt;
  };
}

TEST(PreferredSide, IsTheLargerOneAndTheOtherStaysReady) {
  ReplicaCluster cluster(3, 1);
  ASSERT_TRUE(cluster.settle());
  cluster.cut(0, 1);
  cluster.pass(5s);
  EXPECT_THAT(checks_of(cluster), Each("ready")) << "the third peer relays";
  cluster.cut(0, 2);
  cluster.pump();
  EXPECT_THAT(checks_of(cluster), ElementsAre("minority", "ready", "ready"));
  for (const char* purpose : {"", "alerts", "paging"})
    EXPECT_THAT(checks_of(cluster, purpose), Each("ready"));
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  EXPECT_THAT(checks_of(cluster), Each("ready"));
}

TEST(PreferredSide, OfTwoHalvesIsThatWithTheLowestKey) {
  for (std::size_t partner = 1; partner < 4; ++partner) {
    ReplicaCluster cluster(4, partner);
    ASSERT_TRUE(cluster.settle());
    const auto half_of = [&](std::size_t peer) { return peer == 0 || peer == partner; };
    std::map<gossip::PublicKey, bool> halves;
    for (std::size_t a = 0; a < 4; ++a) {
      halves[gossip::public_key_of(cluster.config(a).gossip.identity)] = half_of(a);
      for (std::size_t b = 0; b < a; ++b) {
        if (half_of(a) != half_of(b)) cluster.cut(a, b);
      }
    }
    cluster.pump();
    for (std::size_t peer = 0; peer < 4; ++peer)
      EXPECT_EQ(checks_of(cluster)[peer],
                half_of(peer) == halves.begin()->second ? "ready" : "minority");
  }
}

TEST(PreferredSide, LeavesOutLinksThatAreOpenAndSilent) {
  ReplicaCluster cluster(3, 1);
  ASSERT_TRUE(cluster.settle());
  cluster.stall(true);
  EXPECT_THAT(checks_of(cluster), Each("ready"));
  cluster.pass(2100ms);
  EXPECT_EQ(cluster.links(0), 2U);
  EXPECT_THAT(checks_of(cluster), Each("minority"));
}

TEST(PreferredSide, YieldsWhileItReachesNoProvider) {
  for (const int status : {0, 502}) {
    Pager team;
    cut_off_last_peer(team);
    fail_requests_if(team, status, [](const Request&) { return true; });
    team.fire();
    team.wait(30s);
    EXPECT_THAT(checks_of(team.cluster), ElementsAre("no provider", "no provider", "minority"));
    EXPECT_THAT(checks_of(team.cluster, "paging"),
                ElementsAre("no provider", "no provider", "ready"));
    EXPECT_THAT(checks_of(team.cluster, "alerts"), Each("ready"));
    team.fault = nullptr;
    team.wait(15s);
    EXPECT_THAT(checks_of(team.cluster), ElementsAre("ready", "ready", "minority"));
  }
}

TEST(PreferredSide, ReturnsWhenNoMessageIsLeftToTry) {
  Pager team;
  cut_off_last_peer(team);
  fail_requests_if(team, 502, [](const Request&) { return true; });
  team.fire();
  team.wait(20s);
  team.open("POST", team.last("ntfy").link());
  EXPECT_EQ(checks_of(team.cluster)[0], "no provider");
  team.wait(61s);
  EXPECT_EQ(checks_of(team.cluster)[0], "ready");
}

TEST(PreferredSide, StaysIfAnotherSideCouldDoNoBetter) {
  const auto check_after = [](int status, const auto& fails, bool is_split = true) {
    Pager team(ann_has(R"([{"ntfy": "ann"}, {"webhook": true}])"));
    if (is_split) cut_off_last_peer(team);
    fail_requests_if(team, status, fails);
    team.fire();
    team.wait(20s);
    return checks_of(team.cluster)[0];
  };
  const auto always = [](const Request&) { return true; };
  EXPECT_EQ(check_after(502, always), "no provider");
  EXPECT_EQ(check_after(502, always, false), "ready");
  EXPECT_EQ(check_after(401, always), "no provider") << "another side may reach Slack";
  EXPECT_EQ(check_after(502, [](const Request& one) { return one.channel == "ntfy"; }), "ready");
  for (const std::size_t peer : {0U, 1U})
    EXPECT_EQ(check_after(0, [=](const Request& one) { return one.peer == peer; }), "ready");
}

TEST(LinksOfACutOffPeer, NameItAndWorkOnAnyPeer) {
  Pager team;
  cut_off_last_peer(team);
  team.fire("shop", 0);
  team.wait(3s);
  EXPECT_THAT(team.last("ntfy").link(), Not(HasSubstr("peer=")));
  const std::string incident = team.fire("checkout", 2);
  team.wait(3s);
  const std::string link = team.last("ntfy").link();
  const std::string name = "peer=" + team.cluster.config(2).name;
  EXPECT_THAT(link, testing::EndsWith('&' + name));
  EXPECT_THAT(team.open("GET", link, 2).body, HasSubstr(name + "&#38;do=snooze"));
  EXPECT_THAT(team.open("GET", link + "%22%3E%3Cb%3E", 2).body, Not(HasSubstr("\"><b>")));
  EXPECT_EQ(team.open("POST", link, 1).status, 200);
  team.cluster.heal();
  team.wait(5s);
  EXPECT_EQ(team.state_of(incident), "acknowledged");
}

TEST(LinksOfACutOffPeer, IncludeTheKeyPressOfACall) {
  Pager team(ann_has(R"([{"voice": "+15550100001"}])"));
  cut_off_last_peer(team);
  team.fire("checkout", 2);
  team.wait(3s);
  EXPECT_THAT(team.last("voice").fields.value("Twiml", ""),
              HasSubstr("peer=" + team.cluster.config(2).name));
}

}  // namespace
}  // namespace tests::paging
