#include "gossip/swim/peer_clocks.h"

#include <gtest/gtest.h>

namespace gossip {
namespace {

using namespace std::chrono_literals;

struct ComparedClocks : testing::Test {
  void receive_time(std::uint64_t member, std::chrono::milliseconds ahead) {
    clocks.add(now.steady, {member}, PeerClocks::encode(now.wall + ahead));
  }

  crdt::Now now{crdt::Instant(100s), crdt::WallTime(1'790'000'000s)};
  PeerClocks clocks;
};

TEST_F(ComparedClocks, IgnoreALateMessageAndFollowALocalCorrectionAtOnce) {
  receive_time(1, 7min);
  receive_time(1, 7min - 40s);
  EXPECT_EQ(clocks.ahead(now, {1}), 7min);
  now.wall += 7min;
  EXPECT_EQ(clocks.ahead(now, {1}), 0s);
  now.steady += PeerClocks::kKnownFor + 1s;
  EXPECT_EQ(clocks.ahead(now, {1}), std::nullopt);
}

TEST_F(ComparedClocks, BlameThisPeerOnlyIfAMajorityAgrees) {
  receive_time(1, -7min);
  EXPECT_EQ(clocks.own_error(now, 2), 0s);
  EXPECT_EQ(clocks.own_error(now, 3), 0s);
  receive_time(2, 24h);
  EXPECT_EQ(clocks.own_error(now, 3), 0s);
  clocks.remove({2});
  receive_time(2, -8min);
  EXPECT_EQ(clocks.own_error(now, 3), 7min);
  EXPECT_EQ(clocks.own_error(now, 5), 0s);
}

TEST_F(ComparedClocks, KnowNothingOfAPeerThatSendsNoTime) {
  clocks.add(now.steady, {1}, 0);
  EXPECT_EQ(clocks.ahead(now, {1}), std::nullopt);
}

}  // namespace
}  // namespace gossip
