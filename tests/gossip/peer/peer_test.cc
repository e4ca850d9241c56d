#include "gossip/peer/peer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "crdt/repository/keyspace.h"
#include "gossip/crypto/secret_fingerprint.h"
#include "gossip/protocol/wire.h"
#include "tests/support/case_count.h"
#include "tests/support/gossip/mesh.h"

namespace {

using test::Mesh;
using testing::Contains;
using testing::HasSubstr;

TEST(Peer, ThreePeersLinkAndAChangeAtOneIsReadAtTheOthers) {
  Mesh mesh(3, 1);
  ASSERT_TRUE(mesh.settle());
  mesh.write(0, "channel/T/C", "t/1/text", "disk full");
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(1, "channel/T/C", "t/1/text"), "disk full");
  EXPECT_EQ(mesh.read(2, "channel/T/C", "t/1/text"), "disk full");
  EXPECT_TRUE(mesh.equal());
}

TEST(Peer, APushIsAwaitedUntilEveryLinkedPeerAcknowledgesIt) {
  Mesh mesh(3, 2);
  ASSERT_TRUE(mesh.settle());
  const std::uint64_t seq = mesh.write(0, "k", "p", "v");
  EXPECT_TRUE(mesh.peer(0).awaited(seq));
  while (mesh.deliver_one()) {
  }
  EXPECT_FALSE(mesh.peer(0).awaited(seq));
}

TEST(Peer, APushToASuspectIsAwaitedUntilItIsDeclaredDead) {
  Mesh mesh(2, 1);
  bool mute = false;
  mesh.tap([&](std::size_t from, std::size_t, crdt::BytesView frame) {
    return mute && from == 0 ? crdt::Bytes() : crdt::Bytes(frame);
  });
  mesh.pass(std::chrono::seconds(5));
  mute = true;
  ASSERT_TRUE(mesh.wait_until_first_peer_is(1, "suspect"));
  const std::uint64_t seq = mesh.write(1, "k", "p", "v");
  EXPECT_TRUE(mesh.peer(1).awaited(seq));
  ASSERT_TRUE(mesh.wait_until_first_peer_is(1, "dead"));
  EXPECT_FALSE(mesh.peer(1).awaited(seq));
}

TEST(Peer, AChangeIsForwardedAroundABrokenLink) {
  Mesh mesh(3, 3);
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.write(0, "k", "p", "v");
  while (mesh.deliver_one()) {  // No time passes, so this is a forwarded push and not an offer.
  }
  EXPECT_EQ(mesh.read(1, "k", "p"), "v");
}

// Models a rotation of secrets that missed one peer.
TEST(Peer, BothSidesReportDifferentSecretsButNotAbsentOnes) {
  const auto configure = [](std::size_t node, gossip::Config& config) {
    if (node < 3)
      config.signing_fingerprint = gossip::secret_fingerprint(node == 1 ? "old" : "new");
    if (node < 3) config.cluster_secret.emplace().bytes.fill(node == 2 ? 1 : 2);
  };
  Mesh mesh(4, 5, configure);
  ASSERT_TRUE(mesh.settle());
  const auto others = [&](std::size_t node) {
    std::string names;
    for (const gossip::PeerStatus& peer : mesh.status(node)) {
      if (peer.other_signing_secret) names += peer.name + " signing ";
      if (peer.other_cluster_secret) names += peer.name + " cluster ";
    }
    return names;
  };
  EXPECT_EQ(others(0), "b signing c cluster ");
  EXPECT_EQ(others(1), "a signing c signing c cluster ");
  EXPECT_EQ(others(3), "");
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("b has a different Slack signing secret")));
  EXPECT_THAT(mesh.notices(), Contains(HasSubstr("c has a different cluster secret")));
}

TEST(Peer, AnnouncesANewSigningSecretOverItsLinks) {
  Mesh mesh(2, 5, [](std::size_t, gossip::Config& config) { config.signing_fingerprint = 1; });
  ASSERT_TRUE(mesh.settle());
  for (const std::size_t node : {0, 1}) {
    mesh.peer(node).reconfigure(2, 0, "");
    mesh.pass(std::chrono::seconds(2));
    EXPECT_EQ(mesh.status(0).at(0).other_signing_secret, node == 0);
    EXPECT_EQ(mesh.status(1).at(0).other_signing_secret, node == 0);
  }
  EXPECT_THAT(mesh.notices(), testing::Not(Contains(HasSubstr("signing secret"))));
}

// If every Hello reset the backoff, the peers would perform ten handshakes per second.
TEST(Peer, BacksOffFromALinkThatBreaksRightAfterHello) {
  Mesh mesh(2, 4);
  mesh.tap([](std::size_t, std::size_t, crdt::BytesView frame) {
    crdt::ReceivedNames names;
    const auto read = gossip::read_frame(frame, names);
    const bool begins = read && !read->messages.empty() &&
                        std::holds_alternative<gossip::Hello>(read->messages.front());
    return begins ? crdt::Bytes(frame) : crdt::Bytes("no frame");
  });
  const auto linked = [&] { return std::ranges::count(mesh.notices(), "linked with b"); };
  mesh.pass(std::chrono::seconds(60));
  EXPECT_GE(linked(), 25);
  EXPECT_LE(linked(), 60);
}

TEST(Peer, BothSidesOfAPartitionConvergeAfterItHeals) {
  Mesh mesh(3, 4);
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.cut(0, 2);
  mesh.write(0, "k", "p", "red");
  mesh.write(1, "k", "p", "done");
  ASSERT_TRUE(mesh.settle());
  EXPECT_FALSE(mesh.equal());
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.read(0, "k", "p"), mesh.read(2, "k", "p"));
}

TEST(Peer, ARestartedPeerResumesFromItsCursor) {
  Mesh mesh(3, 5);
  ASSERT_TRUE(mesh.settle());
  for (int i = 0; i < 50; ++i) mesh.write(0, "k" + std::to_string(i), "p", "v");
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 2);
  mesh.cut(1, 2);
  mesh.write(0, "k7", "p", "w");
  ASSERT_TRUE(mesh.settle());
  mesh.restart(2);
  mesh.heal();
  const std::uint64_t before = mesh.bytes_sent();
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(2, "k7", "p"), "w");
  EXPECT_TRUE(mesh.equal());
  // Resending 50 documents would take well over 10 kB from each of two peers.
  EXPECT_LT(mesh.bytes_sent() - before, 8'000u);
}

TEST(Peer, ANewEpochDoesNotHideRowsOfEarlierEpochs) {
  Mesh mesh(2, 6);
  ASSERT_TRUE(mesh.settle());
  mesh.write(0, "k", "p", "1");
  mesh.cut(0, 1);
  mesh.write(0, "k", "q", "2");
  mesh.restart(0);
  mesh.restart(0);
  mesh.write(0, "k", "r", "3");
  mesh.heal();
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(1, "k", "q"), "2");
  EXPECT_EQ(mesh.read(1, "k", "r"), "3");
}

TEST(Peer, ARecordWithoutADocumentReachesEveryPeer) {
  Mesh mesh(3, 7);
  mesh.insert(1, {"p/picture", std::string(5'000, 'x')});
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_EQ(mesh.digest(2).records, 1u);
}

TEST(Peer, InSteadyStateAChangeCrossesEachLinkOnce) {
  Mesh mesh(4, 8);
  ASSERT_TRUE(mesh.settle());
  mesh.write(0, "k", "p", "warm");
  ASSERT_TRUE(mesh.settle());
  const std::string payload(15'000, 'x');
  const std::uint64_t before = mesh.bytes_sent();
  mesh.write(0, "k", "p", payload);
  ASSERT_TRUE(mesh.settle());
  // The value and its record carry the payload twice to each of three peers. Allow 10% overhead.
  EXPECT_LT(mesh.bytes_sent() - before, 3 * 2 * payload.size() * 11 / 10);
}

// --- Logging ---

std::ptrdiff_t count_notices(const Mesh& mesh, const std::string& words) {
  return std::count_if(mesh.notices().begin(), mesh.notices().end(),
                       [&](const std::string& notice) { return notice.contains(words); });
}

TEST(Peer, LogsADialErrorOncePerOutage) {
  Mesh mesh(2, 9);
  ASSERT_TRUE(mesh.settle());
  for (std::ptrdiff_t times = 1; times <= 2; ++times) {
    mesh.cut(0, 1);
    for (int i = 0; i < 100; ++i) mesh.pass_time();
    EXPECT_EQ(count_notices(mesh, ": refused"), 2 * times) << "each of the two dials";
    mesh.heal();
    ASSERT_TRUE(mesh.settle());
  }
}

TEST(Peer, LogsAClusterNameMismatchOnce) {
  Mesh mesh(2, 11);
  gossip::Config config = mesh.config(1);
  config.cluster = "staging";
  mesh.restart(1, config);
  mesh.pass(std::chrono::seconds(100));
  EXPECT_EQ(count_notices(mesh, "a different cluster name"), 2) << "each of the two dials";
}

// A corrupt document must not fail the whole offer. Otherwise the link would never go live, and no
// other document would replicate.
TEST(Peer, ACorruptDocumentDoesNotBlockOthersOrFloodTheLog) {
  Mesh mesh(2, 10);
  ASSERT_TRUE(mesh.settle());
  mesh.cut(0, 1);
  mesh.write(0, "k", "p", "v");
  mesh.write(0, "sound", "p", "v");
  node::MemoryStore store = mesh.snapshot(0);
  store.begin().put(crdt::keyspace::document_header("k"), "damaged");
  ASSERT_TRUE(store.commit());
  mesh.roll_back(0, store);
  mesh.heal();
  for (int i = 0; i < 300; ++i) {
    mesh.write(0, "busy", "p", std::to_string(i));
    while (mesh.deliver_one()) {
    }
    mesh.pass_time();
  }
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(1, "sound", "p"), "v");
  EXPECT_EQ(mesh.read(1, "busy", "p"), "299");
  EXPECT_EQ(mesh.read(1, "k", "p"), "v");  // The document's intact rows are kept.
  EXPECT_GE(count_notices(mesh, "k is damaged"), 1);
  EXPECT_LE(count_notices(mesh, "k is damaged"), 3);
}

// Random writes, cuts, restarts and heals must end with equal stores.
TEST(Peer, RandomSchedulesConverge) {
  for (std::uint64_t seed = 100; seed < 100 + tests::case_count(30u, 300u); ++seed) {
    Mesh mesh(2 + seed % 3, seed);
    for (int step = 0; step < 120; ++step) {
      const std::uint64_t roll = mesh.rng().below(100);
      const std::size_t node = mesh.rng().below(mesh.size());
      const std::size_t other = (node + 1 + mesh.rng().below(mesh.size() - 1)) % mesh.size();
      if (roll < 30) {
        mesh.write(node, "k" + std::to_string(mesh.rng().below(3)),
                   "p" + std::to_string(mesh.rng().below(3)), std::to_string(step));
      } else if (roll < 80) {
        mesh.deliver_one();
      } else if (roll < 88) {
        mesh.pass_time();
      } else if (roll < 92) {
        mesh.cut(node, other);
      } else if (roll < 97) {
        mesh.heal();
      } else {
        mesh.restart(node);
      }
    }
    mesh.heal();
    ASSERT_TRUE(mesh.settle(120)) << "seed " << seed;
    ASSERT_TRUE(mesh.equal()) << "seed " << seed;
    // Links may time out while delivery stalls, but no peer may report a protocol violation.
    ASSERT_EQ(mesh.violations(), 0U) << "seed " << seed;
    ASSERT_THAT(mesh.notices(), testing::Not(Contains(HasSubstr("cannot")))) << "seed " << seed;
  }
}

}  // namespace
