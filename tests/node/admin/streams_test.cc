#include "node/admin/streams.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/node/admin/ask_admin.h"
#include "tests/node/admin/stream_probe.h"
#include "tests/support/restart_with.h"

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using tests::ReplicaCluster;
using tests::StreamProbe;

TEST(AdminStreams, RevokingATokenEndsItsStreamsOnEveryPeer) {
  ReplicaCluster cluster(2, 3);
  ASSERT_TRUE(cluster.settle());
  for (const std::string name : {"alice", "bob"}) {
    const std::string hash = crdt::to_hex(gossip::view_of(node::hash_token(name + ".1")));
    const nlohmann::json grant = {{"name", name}, {"role", "operator"}, {"hash", hash}};
    tests::ask_admin(cluster, 0, "POST", "/admins/grant?wait=all", grant.dump());
  }
  StreamProbe near(cluster, 0, "/events", "", "Bearer alice.1");
  StreamProbe far(cluster, 1, "/watch", "", "Bearer alice.1");
  StreamProbe other(cluster, 1, "/watch", "", "Bearer bob.1");
  StreamProbe local(cluster, 1, "/watch");
  cluster.cut(0, 1);
  tests::ask_admin(cluster, 0, "POST", "/admins/revoke", R"({"name":"alice"})");
  EXPECT_THAT(near.read_lines({"code"}), ElementsAre("synced", "end revoked"));
  tests::ask_admin(cluster, 0, "PUT", "/config/secret", R"({"value":1})");
  cluster.heal();
  ASSERT_TRUE(cluster.settle());
  EXPECT_EQ(far.read_lines({"code"}).back(), "end revoked");
  EXPECT_TRUE(near.ended() && far.ended());
  EXPECT_THAT(other.read_lines({"key"}), ElementsAre("synced", "set secret"));
  EXPECT_THAT(local.read_lines({"key"}), ElementsAre("synced", "set secret"));
}

TEST(AdminStreams, TheLimitLeavesRoomForOtherRequestsAndAllStreamsGetAChange) {
  ReplicaCluster cluster(1, 3);
  for (std::size_t i = 1; i < node::AdminStreams::kStreamsMax; ++i) {
    cluster.submit(0, ReplicaCluster::get("/watch"));
  }
  StreamProbe last(cluster, 0, "/watch");
  EXPECT_EQ(StreamProbe(cluster, 0, "/events").reply().status, 503);
  EXPECT_EQ(cluster.ask(0, ReplicaCluster::get("/status")).status, 200);
  EXPECT_THAT(last.read_lines({}), ElementsAre("synced"));

  const std::size_t before = cluster.effects().size();
  tests::ask_admin(cluster, 0, "PUT", "/config/k", R"({"value":1})");
  EXPECT_THAT(last.read_lines({"key"}), ElementsAre("set k"));
  std::size_t parts = 0;
  for (std::size_t i = before; i < cluster.effects().size(); ++i) {
    EXPECT_LT(cluster.effects()[i].second.parts.size(), 1'000U);
    parts += cluster.effects()[i].second.parts.size();
  }
  EXPECT_EQ(parts, node::AdminStreams::kStreamsMax);

  last.close();
  EXPECT_EQ(StreamProbe(cluster, 0, "/watch").reply().status, 200);
}

TEST(AdminStreams, APeerThatIsShortOfDescriptorsRefuses) {
  ReplicaCluster cluster(1, 3);
  ASSERT_TRUE(
      cluster.driver(0).submit(node::SystemFacts{.descriptors = 513, .descriptors_max = 1024}));
  const node::HttpReply refusal = StreamProbe(cluster, 0, "/watch").reply();
  EXPECT_EQ(refusal.status, 503);
  EXPECT_THAT(refusal.body, HasSubstr("file descriptors"));
}

TEST(AdminStreams, APeerWhoseDataMayBeStaleRefuses) {
  ReplicaCluster cluster(2, 3);
  ASSERT_TRUE(cluster.settle());
  cluster.store(0).set_disk_full(true);
  EXPECT_EQ(tests::ask_admin(cluster, 0, "PUT", "/config/k", R"({"value":1})").status, 503);
  EXPECT_EQ(StreamProbe(cluster, 0, "/watch").reply().status, 503);
  tests::restart_with(
      cluster, 1, [](crdt::Repository& store) { store.recovery().set_catching_up("restored"); });
  EXPECT_EQ(StreamProbe(cluster, 1, "/events").reply().status, 503);
}

}  // namespace
