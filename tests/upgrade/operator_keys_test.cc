// The operator keys can be replaced only after the last peer is upgraded.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cluster/cluster.h"
#include "tests/upgrade/release.h"

namespace tests {
namespace {

TEST(ReleasedPeers, KeepTheOperatorKeysFromBeingReplaced) {
  if (released_is_previous()) GTEST_SKIP() << "this release can replace them";
  const LocalCluster cluster = start_invited({.binary = released_binary(), .peers = 2});
  await_convergence(cluster, {1, 2});
  const auto rotate = [&](int code) {
    return run_muster({"keys", "rotate", "operator", "--config", cluster[1].config(),
                       "--operator-key", cluster.folder() / "operator/operator.key"},
                      code);
  };
  for (LocalPeer& peer : cluster) {
    EXPECT_THAT(rotate(1), testing::HasSubstr("an older release"));
    peer.kill();
    if (peer.number() == 2) {
      EXPECT_THAT(rotate(1), testing::HasSubstr("an older release"));
    }
    peer.binary = muster_binary();
    peer.start().value();
    await_convergence(cluster, {1, 2});
  }
  rotate(0);
  await_convergence(cluster, {1, 2});
}

}  // namespace
}  // namespace tests
