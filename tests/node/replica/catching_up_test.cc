// A replica whose store is older, copied or empty serves nothing until it has caught up.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/repository/repository.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"
#include "tests/support/store_view.h"

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;
using tests::ReplicaCluster;

void flag_as_restored(node::MemoryStore& store) {
  crdt::Repository repository;
  repository.use(store.begin());
  ASSERT_TRUE(repository.open());
  repository.recovery().set_catching_up("it was restored");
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
  using namespace std::chrono_literals;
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

}  // namespace
