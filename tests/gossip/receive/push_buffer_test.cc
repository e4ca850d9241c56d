#include "gossip/receive/push_buffer.h"

#include <gtest/gtest.h>

#include "gossip/protocol/peer_limits.h"

namespace gossip {
namespace {

using namespace std::chrono_literals;

TEST(PushBuffer, RetriesUntilAChainOfDependenciesIsApplied) {
  PushBuffer buffer(100ms);
  for (const std::uint64_t seq : {3, 2, 1, 5}) ASSERT_TRUE(buffer.add({}, {10 - seq}, {seq}));
  std::uint64_t applied = 0;
  const auto apply = [&](LinkId, const Push& push) {
    if (push.seq != applied + 1) return false;
    ++applied;
    buffer.on_store_changed();
    return true;
  };
  buffer.retry(apply);
  EXPECT_EQ(applied, 0u);
  buffer.on_store_changed();
  buffer.retry(apply);
  EXPECT_EQ(applied, 3u);
  EXPECT_TRUE(buffer.empty({7}));
  EXPECT_FALSE(buffer.empty({5}));
}

TEST(PushBuffer, ExpiresWithItsOldestPush) {
  PushBuffer buffer(100ms);
  const crdt::Instant start{};
  ASSERT_TRUE(buffer.add(start, {1}, {1}));
  ASSERT_TRUE(buffer.add(start + 50ms, {1}, {2}));
  EXPECT_EQ(buffer.wake_at(), start + 100ms);
  EXPECT_FALSE(buffer.expired(start + 99ms, {1}));
  EXPECT_TRUE(buffer.expired(start + 100ms, {1}));
  buffer.forget({1});
  EXPECT_FALSE(buffer.wake_at());
}

TEST(PushBuffer, OverflowsByCountOrBytesPerLink) {
  PushBuffer buffer(100ms);
  for (std::uint64_t seq = 1; seq <= PeerLimits::kBufferedPushesMax; ++seq)
    ASSERT_TRUE(buffer.add({}, {1}, {seq}));
  EXPECT_FALSE(buffer.add({}, {1}, {PeerLimits::kBufferedPushesMax + 1}));
  EXPECT_TRUE(buffer.add({}, {2}, {1}));
  const crdt::Record large{"r", crdt::Bytes(PeerLimits::kBufferedBytesMax, 'x')};
  EXPECT_FALSE(buffer.add({}, {2}, {2, false, {{}, {large}}}));
}

}  // namespace
}  // namespace gossip
