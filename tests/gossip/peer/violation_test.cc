// How protocol violations are reported to operators, and what limits a peer that repeats them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/gossip/hostile_peer.h"

namespace {

using gossip::Compare;
using test::HostilePeer;
using test::LonePeer;
using testing::Contains;
using testing::HasSubstr;
using namespace std::chrono_literals;

class PeerViolation : public testing::Test {
 protected:
  LonePeer victim{{test::hostile_config(1, "mallory"), test::hostile_config(2, "trent")}};
  HostilePeer mallory{victim, 1};

  void expect_reported(const std::string& words) {
    EXPECT_THAT(victim.peer().last_refusals(), Contains(HasSubstr(words)));
  }

  // Writes a document and waits until the victim has scrubbed its store once.
  void wait_for_first_scrub() {
    victim.write("k", "p", "v");
    victim.pass(6min);
  }

  void offer_a_document() {
    mallory.begin();
    mallory.send(
        gossip::Offer{mallory.receive_first<gossip::Resume>()->scan, 0, 9, true, {}, {{"k", 1}}});
  }

  // Peer `who` pushes a forged change of `epoch`. Returns whether the victim then ends its epoch.
  bool claims_a_change_of(crdt::ReplicaId epoch, std::uint8_t who) {
    HostilePeer witness(victim, who);
    witness.begin();
    witness.send(gossip::Push{1, false, test::forged_change(epoch, 1, "never written")});
    bool ends = false;
    victim.batch(
        [&](gossip::Peer&, crdt::Repository& held) { ends = held.recovery().needs_new_epoch(); });
    return ends;
  }

  std::optional<Compare::Step> answer_to_other_sums(HostilePeer& peer) {
    peer.send(Compare{Compare::Step::kSums, 1, std::vector<std::uint64_t>(crdt::kDigestParts)});
    victim.pass(1ms);
    const auto answer = peer.receive_first<Compare>();
    return answer ? std::optional(answer->step) : std::nullopt;
  }
};

TEST_F(PeerViolation, ReportsAnUnannouncedReplicaId) {
  mallory.begin();
  mallory.send(gossip::Push{1, true, test::forged_change({123}, 1)});
  expect_reported("mallory violated the protocol: it sent its own change under a replica id");
}

TEST_F(PeerViolation, CountsAndReportsAnIncarnationJump) {
  mallory.begin();
  for (const std::uint64_t claimed : {~0ULL, 5ULL, 1ULL << 40}) {
    mallory.send(gossip::Swim{gossip::SwimKind::kUpdates, 0, {}, claimed});
  }
  EXPECT_EQ(victim.status().incarnation, 5U);
  EXPECT_EQ(victim.status().violations, 2U);
  expect_reported("mallory violated the protocol: it sent an impossible incarnation");
}

TEST_F(PeerViolation, ARepeatedViolationDoesNotHideOthers) {
  HostilePeer trent(victim, 2);
  trent.begin({667});
  trent.send(gossip::Push{1, true, test::forged_change({123}, 1)});
  mallory.begin();
  for (int i = 0; i < 100; ++i)
    mallory.send(gossip::Swim{gossip::SwimKind::kUpdates, 0, {}, ~0ULL});
  expect_reported("trent violated the protocol");
  EXPECT_LE(victim.peer().last_refusals().size(), 16U);
}

TEST_F(PeerViolation, UnrequestedRecordsDoNotKeepAnOfferOpen) {
  offer_a_document();
  for (int second = 0; second < 40 && !mallory.dropped(); ++second) {
    mallory.send(gossip::Records{{{"t1", "unwanted"}}});
    victim.pass(1s);
  }
  EXPECT_TRUE(mallory.dropped());
  expect_reported("mallory did not send the data that it offered");
}

TEST_F(PeerViolation, ReportsAndRateLimitsAPeerThatForcesANewEpoch) {
  wait_for_first_scrub();
  ASSERT_TRUE(claims_a_change_of(LonePeer::kEpoch, 1));
  victim.begin_epoch({78});
  expect_reported("mallory reported changes by this peer that were missing here");
  wait_for_first_scrub();
  const auto before = victim.data();
  EXPECT_FALSE(claims_a_change_of({78}, 1));
  EXPECT_EQ(victim.status().violations, 1U);
  EXPECT_EQ(victim.data(), before);
  EXPECT_TRUE(claims_a_change_of({78}, 2));
}

// Abandoning an anti-entropy check costs a peer all its cursors and links.
TEST_F(PeerViolation, RefusesToAbandonASketchThatWasNeverSent) {
  wait_for_first_scrub();
  mallory.begin();
  ASSERT_EQ(answer_to_other_sums(mallory), Compare::Step::kMask);
  mallory.send(Compare{Compare::Step::kAll, 1});
  expect_reported("mallory violated the protocol: it abandoned");
  victim.batch([](gossip::Peer&, crdt::Repository& held) {
    EXPECT_FALSE(held.recovery().needs_new_epoch());
  });
}

TEST_F(PeerViolation, OnePeerCannotMonopolizeTheScrub) {
  wait_for_first_scrub();
  mallory.begin();
  ASSERT_EQ(answer_to_other_sums(mallory), Compare::Step::kMask);
  HostilePeer again(victim, 1);
  again.begin();
  EXPECT_EQ(answer_to_other_sums(again), std::nullopt);
  HostilePeer trent(victim, 2);
  trent.begin({667});
  EXPECT_EQ(answer_to_other_sums(trent), Compare::Step::kMask);
}

}  // namespace
