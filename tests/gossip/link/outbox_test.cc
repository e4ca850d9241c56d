#include "gossip/link/outbox.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/protocol/peer_limits.h"
#include "gossip/protocol/wire.h"

namespace gossip {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;
using namespace std::chrono_literals;

TEST(Outbox, CutsFramesBetweenMessagesBySizeAndCount) {
  Outbox outbox;
  for (int i = 0; i < 3; ++i) outbox.add_push(crdt::Bytes(Outbox::kFrameBytesTarget / 2, 'x'));
  EXPECT_THAT(outbox.take().frames, ElementsAre(SizeIs(Outbox::kFrameBytesTarget),
                                                SizeIs(Outbox::kFrameBytesTarget / 2)));
  for (std::size_t i = 0; i <= kMessagesMax; ++i) outbox.add_push("x");
  EXPECT_THAT(outbox.take().frames, ElementsAre(SizeIs(kMessagesMax), SizeIs(1)));
  EXPECT_THAT(outbox.take().frames, IsEmpty());
}

TEST(Outbox, ExpectsAReplyOnlyForRequests) {
  Outbox outbox;
  outbox.add(Ping{});
  outbox.add(Pong{});
  EXPECT_TRUE(outbox.take().expects_reply);
  outbox.add(Pong{});
  EXPECT_FALSE(outbox.take().expects_reply);
}

TEST(Outbox, DelaysAcknowledgementsUntilATimeoutAFrameOrTheLimit) {
  Outbox outbox;
  const crdt::Instant now{};
  outbox.acknowledge(1);
  EXPECT_THAT(outbox.take_delayed(now, 1s).acknowledgements, IsEmpty());
  EXPECT_EQ(outbox.wake_at(), now + 1s);
  EXPECT_THAT(outbox.take_delayed(now + 1s, 1s).acknowledgements, ElementsAre(1));
  EXPECT_FALSE(outbox.wake_at());

  for (std::size_t seq = 0; seq < PeerLimits::kDelayedAcksMax; ++seq) outbox.acknowledge(seq);
  EXPECT_THAT(outbox.take_delayed(now, 1s).acknowledgements, SizeIs(PeerLimits::kDelayedAcksMax));

  outbox.note_state_change();
  outbox.add(Pong{});
  EXPECT_TRUE(outbox.take_delayed(now, 1s).state_changed);
}

}  // namespace
}  // namespace gossip
