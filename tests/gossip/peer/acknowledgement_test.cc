// An acknowledgement, a resolved offer and a covered source each guarantee that data is durable on
// this peer. None of them may come early.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/codec/codec.h"
#include "tests/support/gossip/hostile_peer.h"

namespace {

using gossip::Expand;
using gossip::Offer;
using gossip::Push;
using gossip::Pushed;
using gossip::Resolved;
using gossip::Resume;
using test::forged_change;
using test::HostilePeer;
using testing::UnorderedElementsAre;

// A replica whose changes arrive through other peers.
constexpr crdt::ReplicaId kRelayedEpoch{123};
constexpr crdt::ReplicaId kNear{200};
constexpr crdt::ReplicaId kFar{300};

class PeerAcknowledgement : public testing::Test {
 protected:
  // Links as `epoch` and returns the number of the scan that the victim requested.
  std::uint32_t link(HostilePeer& peer, crdt::ReplicaId epoch) {
    peer.begin(epoch);
    const auto resume = peer.receive_first<Resume>();
    return resume ? resume->scan : 0;
  }

  test::LonePeer victim{{test::hostile_config(1, "near"), test::hostile_config(2, "far")}};
  HostilePeer near{victim, 1};
  HostilePeer far{victim, 2};
};

TEST_F(PeerAcknowledgement, ABufferedPushIsAcknowledgedOnlyWhenItIsStored) {
  link(near, kNear);
  near.send(Push{2, false, forged_change(kRelayedEpoch, 2)});
  EXPECT_FALSE(near.receive_first<Pushed>());
  near.send(Push{1, false, forged_change(kRelayedEpoch, 1)});
  const auto pushed = near.receive_first<Pushed>();
  ASSERT_TRUE(pushed);
  EXPECT_THAT(pushed->seqs, UnorderedElementsAre(1, 2));
}

TEST_F(PeerAcknowledgement, AnOfferIsNotResolvedWhileOneOfItsPushesIsBuffered) {
  const std::uint32_t scan = link(near, kNear);
  near.send(Push{1, false, forged_change(kRelayedEpoch, 2)});
  near.send(Offer{scan, 0, 1, true, {}, {}, {}});
  EXPECT_FALSE(near.receive_first<Resolved>());
  link(far, kFar);
  far.send(Push{1, false, forged_change(kRelayedEpoch, 1)});
  EXPECT_TRUE(near.receive_first<Resolved>());
}

TEST_F(PeerAcknowledgement, ASourceIsCoveredOnlyUpToItsCursor) {
  const std::uint32_t scan_of_far = link(far, kFar);
  far.send(Offer{scan_of_far, 0, 3, true, {}, {}, {}});
  ASSERT_TRUE(far.receive_first<Resolved>());
  const std::uint32_t scan = link(near, kNear);
  near.send(Offer{scan, 0, 1, false, {{kFar, 3}}, {}, {}});
  EXPECT_TRUE(near.receive_first<Resolved>());
  near.send(Offer{scan, 1, 2, false, {{kFar, 4}}, {}, {}});
  EXPECT_TRUE(near.receive_first<Expand>());
}

TEST_F(PeerAcknowledgement, AnOfferIsNotResolvedBeforeEarlierOffers) {
  const std::uint32_t scan = link(near, kNear);
  near.send_all(
      {Offer{scan, 0, 1, false, {}, {{"k", 1}}, {}}, Offer{scan, 1, 2, true, {}, {}, {}}});
  EXPECT_FALSE(near.receive_first<Resolved>());
  EXPECT_NE(victim.status().our_cursor, 2u);
}

TEST_F(PeerAcknowledgement, AnUncoveredSourceRepeatsItsOfferAndAllLaterOnes) {
  const std::uint32_t scan = link(near, kNear);
  near.send_all(
      {Offer{scan, 0, 1, false, {{kFar, 3}}, {}, {}}, Offer{scan, 1, 2, true, {}, {}, {}}});
  const auto expand = near.receive_first<Expand>();
  ASSERT_TRUE(expand);
  EXPECT_EQ(expand->from, 0u);
  near.send_all({Offer{scan, 0, 1, false, {}, {}, {}}, Offer{scan, 1, 2, true, {}, {}, {}}});
  const auto incoming = near.receive();
  ASSERT_EQ(incoming.size(), 2u);
  EXPECT_EQ(std::get<Resolved>(incoming.back()).to, 2u);
}

// Otherwise the second answer, which has the offered data, would be dropped as unrequested.
TEST_F(PeerAcknowledgement, AnOfferIsNotResolvedByAnAnswerToAnEarlierRequest) {
  victim.write("k", "p", "mine");
  crdt::Document theirs;
  victim.batch([&](gossip::Peer&, crdt::Repository& store) { theirs = **store.document("k"); });
  const std::uint32_t scan = link(near, kNear);
  near.send(gossip::Want{{{"k", theirs.version()}}, {}});  // Triggers a fork check.
  ASSERT_TRUE(near.receive_first<gossip::Want>());
  const auto answer = [&](std::uint64_t counter) {
    theirs.apply(forged_change(kNear, counter).deltas.front().delta);
    near.send(gossip::FragmentPart{"k", 0, true, crdt::encode(theirs.fragment({}))});
  };
  near.send(Offer{scan, 0, 2, true, {}, {{"k", 1}}, {}});
  answer(1);
  EXPECT_FALSE(near.receive_first<Resolved>());
  answer(2);
  EXPECT_TRUE(near.receive_first<Resolved>());
  victim.batch([&](gossip::Peer&, crdt::Repository& store) {
    EXPECT_EQ((*store.document("k"))->version().of(kNear), 2u);
  });
}

}  // namespace
