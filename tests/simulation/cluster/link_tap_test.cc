// The tap must abort on unreadable traffic after a handshake, and only then.
#include "simulation/cluster/link_tap.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "gossip/peer/peer.h"
#include "simulation/report/report.h"
#include "simulation/run/run.h"
#include "tests/support/seed.h"

namespace {

using namespace simulation;
using testing::ElementsAre;
using testing::IsEmpty;

// Two real channels with a tap between them, before the handshake.
class TappedLink : public testing::Test {
 protected:
  static gossip::Config config_with_key(std::uint8_t key) {
    gossip::Config config;
    config.cluster = "tapped";
    config.identity.bytes.fill(key);
    return config;
  }

  gossip::SecureChannel channel(const gossip::Config& self, gossip::Role role) {
    gossip::SecureChannelConfig config;
    config.role = role;
    config.handshake.prologue = gossip::link_prologue(self.cluster);
    config.handshake.static_key = self.identity;
    config.allowed = [](const gossip::PublicKey&, crdt::BytesView) { return true; };
    return gossip::SecureChannel(std::move(config), rng);
  }

  static crdt::Bytes corrupted(crdt::Bytes bytes) {
    bytes.back() = static_cast<char>(bytes.back() ^ 1);
    return bytes;
  }

  // Returns the dialler's last handshake message, which the tap has not received yet.
  crdt::Bytes begin_dialler() {
    return dialler.receive(tap.bytes(true, dialler.start()).to_dialler)->to_send;
  }

  void establish() {
    ASSERT_THAT(tap.bytes(true, begin_dialler()).to_accepter, IsEmpty());
    ASSERT_THAT(accepter.start(), IsEmpty());
    const crdt::Bytes answer = accepter.receive(first.to_accepter)->to_send;
    ASSERT_TRUE(accepter.receive(tap.bytes(false, answer).to_accepter)->established_now);
  }

  crdt::Rng rng{tests::seed_of(1)};
  gossip::SecureChannel dialler = channel(config_with_key(1), gossip::Role::kInitiator);
  gossip::SecureChannel accepter = channel(config_with_key(2), gossip::Role::kResponder);
  LinkTap tap{config_with_key(1), config_with_key(2), rng,
              [](bool, crdt::BytesView frame) { return crdt::Bytes(frame) + "!"; }};
  LinkTap::Out first = tap.start();
};

TEST_F(TappedLink, PassesFramesBothWaysAcrossAKeyRotation) {
  establish();
  crdt::Bytes sent = dialler.encrypt("one");
  sent += dialler.rekey();
  sent += dialler.encrypt("two");
  EXPECT_THAT(accepter.receive(tap.bytes(true, sent).to_accepter)->frames,
              ElementsAre("one!", "two!"));
  EXPECT_THAT(dialler.receive(tap.bytes(false, accepter.encrypt("three")).to_dialler)->frames,
              ElementsAre("three!"));
}

TEST_F(TappedLink, AbortsOnUnreadableTrafficAfterTheHandshake) {
  establish();
  EXPECT_DEATH((void)tap.bytes(true, corrupted(dialler.encrypt("frame"))), "was_established");
  EXPECT_DEATH((void)tap.bytes(false, corrupted(accepter.encrypt("frame"))), "was_established");
}

TEST_F(TappedLink, AbortsIfAPeerReusesANonce) {
  establish();
  const crdt::Bytes encrypted = dialler.encrypt("frame");
  (void)tap.bytes(true, encrypted);
  EXPECT_DEATH((void)tap.bytes(true, encrypted), "was_established");
}

TEST_F(TappedLink, AbortsOnAnUnreadableFrameSentWithTheEndOfTheHandshake) {
  crdt::Bytes sent = begin_dialler();
  sent += corrupted(dialler.encrypt("frame"));
  EXPECT_DEATH((void)tap.bytes(true, sent), "was_established");
}

TEST_F(TappedLink, PassesNothingAfterACorruptedHandshake) {
  ASSERT_THAT(accepter.start(), IsEmpty());
  const crdt::Bytes answer = accepter.receive(corrupted(first.to_accepter))->to_send;
  for (const crdt::Bytes& sent : {answer, crdt::Bytes("more")}) {
    const LinkTap::Out out = tap.bytes(false, sent);
    EXPECT_THAT(out.to_dialler + out.to_accepter, IsEmpty());
  }
}

TEST_F(TappedLink, PassesNothingFromAPeerOfAnotherCluster) {
  gossip::Config other = config_with_key(2);
  other.cluster = "other";
  gossip::SecureChannel stranger = channel(other, gossip::Role::kResponder);
  ASSERT_THAT(stranger.start(), IsEmpty());
  const LinkTap::Out out = tap.bytes(false, stranger.receive(first.to_accepter)->to_send);
  EXPECT_THAT(out.to_dialler + out.to_accepter, IsEmpty());
}

// Links of the faulty peer pass through a tap. None of these faults may make it abort.
TEST(TappedRun, SurvivesRollbacksAndCorruptedTraffic) {
  Options options;
  options.nodes = 3;
  options.length = 20s;
  for (const FaultKind kind : {FaultKind::kStoreRollback, FaultKind::kVmRollback, FaultKind::kFlips,
                               FaultKind::kReplay, FaultKind::kResets}) {
    Plan plan = draw_plan(options);
    plan.faults = {{FaultKind::kProtocolViolation, 1s, 18s, {1}}, {kind, 8s, 5s, {1}, 1'000}};
    const Report report = run(plan, {});
    ASSERT_FALSE(report.failure) << info_of(kind).name << ": " << line_of(*report.failure, 1, "");
    EXPECT_GT(report.coverage.count(CoveragePoint::kViolationSent), 0U) << info_of(kind).name;
  }
}

}  // namespace
