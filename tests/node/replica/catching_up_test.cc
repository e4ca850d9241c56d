// What a replica serves while its store is older, copied or empty.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/repository/repository.h"
#include "tests/node/replica/services/shop.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"
#include "tests/support/store_view.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;
using tests::ReplicaCluster;
using namespace std::chrono_literals;

void flag_as_restored(node::MemoryStore& store, const std::string& why = "it was restored") {
  crdt::Repository repository;
  repository.use(store.begin());
  ASSERT_TRUE(repository.open());
  repository.recovery().set_catching_up(why);
  ASSERT_TRUE(store.commit());
}

struct RestoredReplica : testing::Test {
  RestoredReplica() : cluster(2, 5) {
    EXPECT_TRUE(cluster.settle());
    cluster.type(0, "add disk full");
    backup = cluster.store(0);
    flag_as_restored(backup);
    cluster.type(1, "add cable cut");
  }

  // Restarts node 0 from the backup, without notifying the others.
  void restore() {
    cluster.crash(0);
    cluster.store(0) = backup;
    cluster.start(0);
  }

  std::string readiness() { return cluster.ask(0, ReplicaCluster::get("/readyz")).body; }

  ReplicaCluster cluster;
  node::MemoryStore backup;
};

TEST_F(RestoredReplica, RefusesCommandsWithAReasonAndIsNotReady) {
  cluster.cut(0, 1);
  restore();
  EXPECT_THAT(cluster.type(0, "add another"),
              AllOf(HasSubstr("older copy of its data"), HasSubstr("Please try again")));
  EXPECT_THAT(cluster.type(0, "list"), Not(HasSubstr("disk full"))) << "stale data was served";
  EXPECT_EQ(cluster.ask(0, ReplicaCluster::get("/readyz")).status, 503);
  EXPECT_EQ(readiness(), "catching up\n");
  EXPECT_THAT(cluster.ask(0, ReplicaCluster::get("/status")).body,
              HasSubstr(R"("catching_up":"it was restored")"));
  EXPECT_THAT(cluster.ask(0, ReplicaCluster::get("/metrics")).body,
              HasSubstr("muster_catching_up 1"));
}

// Slack shows the text only of a 200, and a balancer retries only after a 503.
TEST_F(RestoredReplica, Answers503ToABalancerThatRetries) {
  cluster.cut(0, 1);
  restore();
  node::HttpRequest request = cluster.request(cluster.command("add another"));
  EXPECT_EQ(cluster.ask(0, request).status, 200);
  request.balanced = true;
  const node::HttpReply declined = cluster.ask(0, request);
  EXPECT_EQ(declined.status, 503);
  EXPECT_THAT(declined.body, HasSubstr("older copy of its data"));
  EXPECT_EQ(cluster.ask(1, request).status, 200);
}

TEST_F(RestoredReplica, RefusesImports) {
  cluster.cut(0, 1);
  restore();
  node::HttpRequest request = ReplicaCluster::get("/import");
  request.method = "POST";
  request.authorization = tests::kOperator;
  request.body = R"({"lines": []})";
  const node::HttpReply refused = cluster.ask(0, request);
  EXPECT_EQ(refused.status, 503);
  EXPECT_THAT(refused.body, HasSubstr("catching up with the others"));
}

TEST_F(RestoredReplica, ServesAfterOneCompleteSyncSession) {
  restore();
  ASSERT_TRUE(cluster.settle());
  EXPECT_EQ(readiness(), "ready\n");
  EXPECT_THAT(cluster.notices(0), IsSupersetOf({HasSubstr("not ready: catching up"),
                                                HasSubstr("ready: /readyz returns 200")}));
  EXPECT_THAT(cluster.type(0, "list"), AllOf(HasSubstr("disk full"), HasSubstr("cable cut")));
  cluster.type(0, "add third");
  EXPECT_THAT(cluster.type(1, "list"), HasSubstr("third"));
  EXPECT_EQ(tests::view_of(cluster.store(0)), tests::view_of(cluster.store(1)));
}

TEST(CaughtUpReplica, WaitsForTheOtherPeersBeforeItIsReady) {
  ReplicaCluster cluster(3, 5);
  const auto readiness = [&] { return cluster.ask(0, ReplicaCluster::get("/readyz")).body; };
  ASSERT_TRUE(cluster.settle());
  cluster.crash(0);
  cluster.crash(1);
  cluster.crash(2);
  flag_as_restored(cluster.store(0));
  cluster.start(0);
  cluster.pass(10s);
  cluster.start(1);
  for (int i = 0; i < 100 && readiness() == "catching up\n"; ++i) cluster.pass(100ms);
  EXPECT_EQ(readiness(), "starting\n");
  cluster.pass(2s);
  EXPECT_EQ(readiness(), "ready\n");
}

TEST_F(RestoredReplica, IsStillCatchingUpAfterACrashInTheMiddle) {
  cluster.cut(0, 1);
  restore();
  cluster.type(0, "add another");
  cluster.crash(0);
  cluster.start(0);
  EXPECT_EQ(readiness(), "catching up\n");
}

// A sync session counts only once its last commit is durable.
TEST_F(RestoredReplica, KeepsCatchingUpIfTheSessionsLastCommitFails) {
  restore();
  cluster.store(0).set_lose_syncs(true);
  ASSERT_TRUE(cluster.settle());
  cluster.crash(0);
  cluster.store(0).set_lose_syncs(false);
  cluster.cut(0, 1);
  cluster.start(0);
  EXPECT_EQ(readiness(), "catching up\n");
}

TEST(RestoredSoleMember, ServesAtOnce) {
  ReplicaCluster cluster(1, 5);
  cluster.type(0, "add disk full");
  cluster.crash(0);
  flag_as_restored(cluster.store(0));
  cluster.start(0);
  cluster.pass(100ms);
  EXPECT_EQ(cluster.ask(0, ReplicaCluster::get("/readyz")).body, "ready\n");
  EXPECT_THAT(cluster.type(0, "list"), HasSubstr("disk full"));
}

// The texts are stored, and release 0.6.0 wrote the same ones.
TEST(EmptyStore, NeverServesAlone) {
  for (const char* why : {"it started with a new data directory",
                          "its store was deleted, and it started with an empty one",
                          "its store was damaged and is filled from its peers"}) {
    for (const std::size_t peers : {1, 2}) {
      ReplicaCluster cluster(peers, 5);
      for (std::size_t peer = 0; peer < peers; ++peer) cluster.crash(peer);
      flag_as_restored(cluster.store(0), why);
      cluster.start(0);
      cluster.pass(3min);
      EXPECT_EQ(cluster.ask(0, ReplicaCluster::get("/readyz?for=alerts")).status, 503) << why;
    }
  }
}

// Peer 0 is restored, and the two others are down.
struct RestoredAlone : testing::Test {
  void restore() {
    team.wait(1s);
    for (std::size_t peer = 0; peer < 3; ++peer) team.cluster.crash(peer);
    flag_as_restored(team.cluster.store(0));
    team.cluster.start(0);
  }
  void bring_back_the_others() {
    for (const std::size_t peer : {1, 2}) team.cluster.start(peer);
    team.wait(15s);
  }
  int send_alert(const std::string& title) {
    const nlohmann::json body{{"title", title}, {"key", title}, {"severity", "error"}};
    const int status = team.call("POST", "/alerts/generic", body, {team.token}).status;
    team.wait(5s);
    return status;
  }

  tests::paging::Shop team{R"({"safeguards": {"keep_ended": "2m"}})"};
};

TEST_F(RestoredAlone, PagesAfterAMinuteAndTakesTheAnswer) {
  restore();
  team.wait(50s);
  EXPECT_EQ(send_alert("Early"), 503);
  team.wait(10s);
  EXPECT_EQ(team.cluster.ask(0, ReplicaCluster::get("/readyz")).body, "ready\n");
  ASSERT_EQ(send_alert("Disk"), 200);
  ASSERT_THAT(team.news(), testing::Contains("ntfy ann"));
  EXPECT_EQ(team.open("POST", team.last("ntfy").link()).status, 200);
  EXPECT_THAT(team.ir("add replace the disk"), HasSubstr("replace the disk"));
  EXPECT_THAT(team.finding("catching-up"), HasSubstr("muster peers remove"));
  team.wait(2min);
  EXPECT_THAT(team.news(), Not(testing::Contains("ntfy bob")));

  team.cluster.crash(0);
  team.cluster.start(0);
  team.wait(3s);
  EXPECT_EQ(send_alert("Load"), 200) << "a restart does not begin the wait again";
  bring_back_the_others();
  EXPECT_EQ(team.finding("catching-up"), "");
  EXPECT_FALSE(team.listed("Disk", 2).is_null());
}

TEST_F(RestoredAlone, AcceptsNoGrantedTokenOrSessionUntilItHasCaughtUp) {
  const std::string granted = team.grant("former-admin", "operator");
  const std::string cookie = team.sign_in_from_slack("U1");
  const std::string link = team.link_for("U2");
  restore();
  team.wait(65s);
  for (const std::string& who : {granted, cookie})
    EXPECT_EQ(team.call("GET", "/alerts", {}, {who}).status, 503) << who;
  EXPECT_EQ(team.call("POST", "/session", {{"link", link}}, {""}).status, 503);
  EXPECT_EQ(team.call("GET", "/alerts").status, 200) << "the local token";
  EXPECT_THAT(team.ir("web", "U2"), HasSubstr("old copy"));
  for (const char* path : {"//forget", "//keys/cluster-secret", "/sign-ins"}) {
    const auto refused = team.call("POST", path, {{"channel", "T1/C1"}, {"user", "U1"}});
    EXPECT_EQ(refused.status, 503) << path;
    EXPECT_THAT(refused.reply.body, HasSubstr("old copy")) << path;
  }
  bring_back_the_others();
  for (const std::string& who : {granted, cookie})
    EXPECT_EQ(team.call("GET", "/alerts", {}, {who}).status, 200) << who;
}

// The others may have a longer `keep_ended` by now.
TEST_F(RestoredAlone, RemovesNoEndedAlertUntilItHasCaughtUp) {
  team.trigger("Disk");
  team.recover("Disk");
  restore();
  team.wait(7min);
  EXPECT_FALSE(team.listed("Disk").is_null());
  bring_back_the_others();
  team.wait(5min);
  EXPECT_TRUE(team.listed("Disk").is_null());
}

}  // namespace
