// When a Peer sends its messages: which may wait to share a frame, and which must leave at once.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>

#include "tests/support/gossip/hostile_peer.h"

namespace {

using gossip::Linked;
using gossip::Offer;
using gossip::Peer;
using gossip::Ping;
using gossip::Pong;
using gossip::Push;
using gossip::Pushed;
using gossip::Resolved;
using gossip::Resume;
using test::forged_change;
using test::hostile_config;
using test::HostilePeer;
using test::LonePeer;
using testing::ElementsAre;
using testing::SizeIs;
using namespace std::chrono_literals;

constexpr crdt::ReplicaId kThird{123};  // A replica whose changes arrive through other peers.

gossip::Config with_ack_delay(std::chrono::milliseconds ack_delay) {
  gossip::Config config;
  config.ack_delay = ack_delay;
  return config;
}

class PeerDelayedAck : public testing::Test {
 protected:
  static constexpr std::chrono::milliseconds kAckDelay = 500ms;

  // Links the peer and discards the initial messages, including the delayed Linked.
  void begin(HostilePeer& peer, crdt::ReplicaId epoch) {
    peer.begin(epoch);
    victim.pass(kAckDelay);
    (void)peer.receive();
  }

  Push push(std::uint64_t row) { return {row, true, forged_change(HostilePeer::kEpoch, row)}; }

  LonePeer victim{{hostile_config(1, "near"), hostile_config(2, "far")}, with_ack_delay(kAckDelay)};
  HostilePeer near{victim, 1};
  HostilePeer far{victim, 2};
};

TEST_F(PeerDelayedAck, CoalescesAcknowledgementsWithinTheDelay) {
  begin(near, HostilePeer::kEpoch);
  near.send(push(1));
  victim.pass(kAckDelay - 1ms);
  near.send(push(2));
  EXPECT_FALSE(near.receive_first<Pushed>());
  victim.pass(1ms);
  const auto pushed = near.receive_first<Pushed>();
  ASSERT_TRUE(pushed);
  EXPECT_THAT(pushed->seqs, ElementsAre(1, 2));
}

TEST_F(PeerDelayedAck, AnAcknowledgementSharesTheNextFrame) {
  begin(near, HostilePeer::kEpoch);
  near.send(push(1));
  near.send(Ping{});
  const auto incoming = near.receive();
  ASSERT_THAT(incoming, SizeIs(2));
  EXPECT_TRUE(std::holds_alternative<Pong>(incoming[0]));
  EXPECT_TRUE(std::holds_alternative<Pushed>(incoming[1]));
  victim.pass(kAckDelay);
  EXPECT_FALSE(near.receive_first<Pushed>());
}

TEST_F(PeerDelayedAck, SendsAcknowledgementsAtOnceAtTheLimit) {
  begin(near, HostilePeer::kEpoch);
  for (std::uint64_t row = 1; row < Peer::kDelayedAcksMax; ++row) near.send(push(row));
  EXPECT_FALSE(near.receive_first<Pushed>());
  near.send(push(Peer::kDelayedAcksMax));
  const auto pushed = near.receive_first<Pushed>();
  ASSERT_TRUE(pushed);
  EXPECT_THAT(pushed->seqs, SizeIs(Peer::kDelayedAcksMax));
}

TEST_F(PeerDelayedAck, CoalescesLinkUpdatesIntoOneMessage) {
  begin(near, {200});
  far.begin({300});
  victim.ended(far.link());
  EXPECT_FALSE(near.receive_first<Linked>());
  victim.pass(kAckDelay);
  const auto linked = near.receive_first<Linked>();
  ASSERT_TRUE(linked);
  EXPECT_THAT(linked->epochs, ElementsAre(crdt::ReplicaId{200}));
  EXPECT_FALSE(near.receive_first<Linked>());
}

Push push_of(std::uint64_t row) {
  return {row, true, forged_change(HostilePeer::kEpoch, row == 1 ? 1 : 2)};
}

TEST(PeerPushBuffer, BuffersAnOutOfOrderPushForTheConfiguredTime) {
  gossip::Config config;
  config.push_buffer_timeout = 1s;
  LonePeer victim({hostile_config(1, "near")}, config);
  HostilePeer near(victim, 1);
  near.begin();
  (void)near.receive();
  near.send(Push{1, false, forged_change(kThird, 2)});
  victim.pass(999ms);
  EXPECT_FALSE(near.receive_first<Resume>());
  victim.pass(1ms);
  EXPECT_TRUE(near.receive_first<Resume>());
}

// The change must not wait for offer_after, because no other peer would deliver it.
TEST(PeerOffer, AChangeMadeWhileAScanEndsIsOfferedAtOnce) {
  gossip::Config config;
  config.offer_after = 1h;
  LonePeer victim({hostile_config(1, "near")}, config);
  HostilePeer near(victim, 1);
  near.begin();
  near.send(Resume{1, {}});
  const auto tail = near.receive_first<Offer>();
  ASSERT_TRUE(tail && tail->tail);
  victim.write("k", "p", "made meanwhile");
  EXPECT_FALSE(near.receive_first<Push>());
  near.send(Resolved{1, tail->to});
  const auto offer = near.receive_first<Offer>();
  ASSERT_TRUE(offer);
  EXPECT_THAT(offer->documents, SizeIs(1));
}

// A change may have been in flight on the lost link, so its offer must not be delayed.
TEST(PeerOffer, OffersAChangeAtOnceIfThePeerLostItsLinkToTheSource) {
  for (const bool near_reports : {true, false}) {
    gossip::Config config;
    config.offer_after = 1h;
    LonePeer victim({hostile_config(1, "near"), hostile_config(2, "far")}, config);
    HostilePeer near(victim, 1);
    HostilePeer far(victim, 2);
    near.begin({200});
    far.begin({300});
    near.send(Linked{{crdt::ReplicaId{300}}});
    far.send(Linked{{crdt::ReplicaId{200}}});
    near.send(Resume{1, {}});
    const auto tail = near.receive_first<Offer>();
    ASSERT_TRUE(tail && tail->tail);
    near.send(Resolved{1, tail->to});
    far.send(Push{1, true, forged_change({300}, 1)});
    victim.pass(1s);
    EXPECT_FALSE(near.receive_first<Offer>());
    (near_reports ? near : far).send(Linked{{}});
    victim.pass(1ms);
    const auto offer = near.receive_first<Offer>();
    ASSERT_TRUE(offer);
    EXPECT_THAT(offer->sources, ElementsAre(crdt::Cursor{{300}, 1}));
  }
}

// Otherwise every change would cause a burst of offers, one for each pair of peers.
TEST(PeerOffer, SpreadsOffersOfRelayedChangesOverTimeWithManyLinks) {
  constexpr std::uint8_t kPeers = 2 * Peer::kOffersAtOnce + 1;
  gossip::Config config;
  config.offer_after = 1s;
  std::vector<gossip::PeerConfig> known;
  for (std::uint8_t i = 1; i <= kPeers; ++i) {
    known.push_back(hostile_config(i, "peer" + std::to_string(i)));
  }
  LonePeer victim(known, config);
  std::deque<HostilePeer> peers;
  std::vector<crdt::ReplicaId> epochs;
  for (std::uint8_t i = 1; i <= kPeers; ++i) {
    HostilePeer& peer = peers.emplace_back(victim, i);
    const crdt::ReplicaId epoch{i == 1 ? HostilePeer::kEpoch.value : 1'000U + i};
    epochs.push_back(epoch);
    peer.begin(epoch);
    peer.send(Resume{1, {}});
    peer.send(Resolved{1, 0});
    (void)peer.receive();
  }
  peers.front().send(Linked{epochs});  // The others receive the change from this peer.
  peers.front().send(Push{1, true, forged_change(HostilePeer::kEpoch, 1)});
  const auto offered = [&] {
    std::size_t count = 0;
    for (HostilePeer& peer : peers) count += peer.receive_first<Offer>() ? 1 : 0;
    return count;
  };
  victim.pass(999ms);
  EXPECT_EQ(offered(), 0U);
  victim.pass(1s);
  const std::size_t early = offered();
  EXPECT_GT(early, 0U);
  EXPECT_LT(early, std::size_t{kPeers});
  victim.pass(1s);
  EXPECT_EQ(early + offered(), std::size_t{kPeers});
}

TEST(PeerCursor, IsStoredAfterAnOfferWithTheNextPushOrAfterADelay) {
  LonePeer victim({hostile_config(1, "near")});
  HostilePeer near(victim, 1);
  const auto stored = [&] {
    std::uint64_t seq = 0;
    victim.batch([&](Peer&, crdt::Repository& repository) {
      const auto key = public_key_of(test::hostile_key(1));
      seq = repository.cursors().peer(gossip::view_of(key.bytes)).seq;
    });
    return seq;
  };
  near.begin();
  near.send(Offer{1, 0, 0, true, {}, {}, {}});
  near.send(push_of(1));
  EXPECT_EQ(stored(), 1U);
  near.send(Offer{1, 1, 4, true, {}, {}, {}});  // Rows that have become stale.
  ASSERT_TRUE(near.receive_first<Resolved>());
  EXPECT_EQ(stored(), 1U);
  victim.pass(Peer::kStoreCursorsAfter);
  EXPECT_EQ(stored(), 4U);
  near.send(Offer{1, 4, 6, true, {}, {}, {}});
  EXPECT_EQ(stored(), 4U);
  near.send(push_of(7));
  EXPECT_EQ(stored(), 7U);
}

TEST(PeerOffer, PushesToAllOnlyOnceEveryScanHasReachedTheTail) {
  LonePeer victim({hostile_config(1, "near")});
  HostilePeer near(victim, 1);
  const auto pushes = [&] {
    bool all = false;
    victim.batch([&](Peer& peer, crdt::Repository&) { all = peer.pushes_to_all(); });
    return all;
  };
  EXPECT_FALSE(pushes());
  near.begin();
  near.send(Resume{1, {}});
  EXPECT_FALSE(pushes());
  near.send(Resolved{1, 0});
  EXPECT_TRUE(pushes());
}

}  // namespace
