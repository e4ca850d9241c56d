#include "gossip/cluster/peer_profiles.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

struct PeerProfilesTest : testing::Test, test::ComponentRig {
  void greet(std::uint64_t epoch) { profiles.on_hello(now, peer, {kWireVersion, {epoch}}); }

  PeerProfiles profiles{self, output};
  PeerConfig peer = add_peer(2);
};

TEST_F(PeerProfilesTest, AReturningEpochMeansTwoProcessesButARestartDoesNot) {
  for (const std::uint64_t epoch : {10, 10, 11, 12}) greet(epoch);
  EXPECT_FALSE(profiles.duplicated(now, peer.public_key));
  for (const std::uint64_t epoch : {11, 12}) greet(epoch);
  EXPECT_TRUE(profiles.duplicated(now, peer.public_key));
  EXPECT_THAT(logged(), ElementsAre(HasSubstr("two processes have the key of p2")));
  EXPECT_FALSE(profiles.duplicated(now + PeerProfiles::kDuplicateFor, peer.public_key));
}

TEST_F(PeerProfilesTest, AnnouncesChangedSettings) {
  EXPECT_TRUE(profiles.reconfigure(5, 900));
  EXPECT_FALSE(profiles.reconfigure(5, 900));
  Linked linked;
  profiles.describe(now, peer.public_key, linked);
  EXPECT_EQ(linked.signing_fingerprint, 5u);
  EXPECT_EQ(linked.keep_days, 900);
  EXPECT_EQ(profiles.hello(0).secrets.signing, 5u);
}

}  // namespace
}  // namespace gossip
