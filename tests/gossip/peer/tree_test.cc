// Sparse clusters, where each peer has a few links and changes travel along a spanning tree. Most
// tests use 40 peers with a full-mesh limit of 8.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/gossip/peer/sparse_mesh.h"

namespace {

using test::SparseMesh;
using namespace std::chrono_literals;

TEST(PeerTree, ABroadcastSurvivesTheFailureOfAnyOnePeer) {
  SparseMesh mesh(40, 5, 8);
  mesh.pass(15s);
  for (std::size_t victim = 1; victim < mesh.size(); ++victim) {
    const std::string value = std::to_string(victim);
    mesh.write(0, "k", "p", value);
    for (std::uint64_t left = mesh.rng().below(80); left > 0; --left) mesh.deliver_one();
    mesh.isolate(victim);
    mesh.deliver();
    mesh.pass(1s);
    EXPECT_EQ(mesh.lacking(value, {victim}), 0u) << "without " << victim;
    mesh.heal();
    mesh.pass(5s);
    EXPECT_EQ(mesh.lacking(value), 0u) << victim << " is back";
  }
}

// The host's links stay open, so only probes can detect the failure.
TEST(PeerTree, ASilentHostFailureDelaysChangesOnlyForSeconds) {
  SparseMesh mesh(40, 11, 8);
  std::optional<std::size_t> dead;
  mesh.tap([&](std::size_t from, std::size_t to, crdt::BytesView frame) {
    return from == dead || to == dead ? crdt::Bytes() : crdt::Bytes(frame);
  });
  mesh.pass(15s);
  for (const std::size_t victim : {3, 17, 30}) {
    dead = victim;
    mesh.write(0, "k", "p", "through " + std::to_string(victim));
    mesh.pass(3s);
    EXPECT_EQ(mesh.lacking("through " + std::to_string(victim), {victim}), 0u);
    mesh.pass(7s);
    mesh.write(0, "k", "p", "past " + std::to_string(victim));
    mesh.deliver();
    EXPECT_EQ(mesh.lacking("past " + std::to_string(victim), {victim}), 0u);
    dead.reset();
    mesh.pass(10s);
  }
  EXPECT_TRUE(mesh.equal());
}

// A variant of memberlist #222: all the peer's neighbours fail permanently while it is isolated.
TEST(PeerTree, AnIsolatedPeerRejoinsAfterAllItsNeighboursDied) {
  SparseMesh mesh(40, 6, 8);
  mesh.pass(15s);
  std::set<std::size_t> gone;
  for (const gossip::PeerStatus& peer : mesh.status(7)) {
    if (peer.state == "linked") gone.insert(std::stoul(peer.address));
  }
  gone.erase(0);
  mesh.isolate(7);
  mesh.pass(60s);
  for (const std::size_t node : gone) mesh.isolate(node);
  mesh.write(0, "k", "p", "meanwhile");
  mesh.pass(60s);
  mesh.heal();
  for (const std::size_t node : gone) mesh.isolate(node);
  mesh.pass(20s);
  EXPECT_EQ(mesh.read(7, "k", "p"), "meanwhile");
}

// A variant of memberlist #312: no surviving peer had a link to the failed one.
TEST(PeerTree, APeerLostWithAllItsNeighboursIsDeclaredDead) {
  SparseMesh mesh(40, 12, 8);
  mesh.pass(15s);
  std::set<std::size_t> gone{7};
  for (const gossip::PeerStatus& peer : mesh.status(7)) {
    if (peer.state == "linked") gone.insert(std::stoul(peer.address));
  }
  for (const std::size_t node : gone) mesh.isolate(node);
  mesh.pass(60s);
  for (std::size_t node = 0; node < mesh.size(); ++node) {
    if (gone.contains(node)) continue;
    for (const gossip::PeerStatus& peer : mesh.status(node)) {
      const bool lost = gone.contains(std::stoul(peer.address));
      EXPECT_EQ(peer.member, lost ? "dead" : "alive") << peer.address << ", says " << node;
    }
  }
}

TEST(PeerTree, RecoversFromFivePercentPushLossWithFewDuplicates) {
  SparseMesh mesh(40, 7, 8);
  mesh.lose_pushes(5);
  mesh.pass(15s);
  std::uint64_t bytes = 0;
  for (int i = 0; i < 50; ++i) {
    const std::uint64_t before = mesh.bytes_sent();
    mesh.write(mesh.rng().below(40), "k" + std::to_string(i % 10), "p",
               std::string(SparseMesh::kPayload, 'x') + std::to_string(i));
    mesh.pass(1s);
    bytes += mesh.bytes_sent() - before;
  }
  mesh.pass(10s);
  EXPECT_TRUE(mesh.equal());
  EXPECT_LE(mesh.copies_in(bytes) / 50, 2.0);
}

TEST(PeerTree, AnInquiryFindsHoldersThatAreNotLinked) {
  SparseMesh mesh(40, 8, 8);
  mesh.pass(15s);
  const std::uint64_t seq = mesh.write(3, "k", "p", "v");
  const auto lacking = [&] {
    const auto holders = mesh.peer(3).holders(seq);
    return std::count_if(holders.begin(), holders.end(), [](auto& h) { return !h.durable; });
  };
  mesh.deliver();
  EXPECT_GE(lacking(), 30);
  mesh.peer(3).inquire(mesh.now(), seq);
  mesh.pass(1s);
  EXPECT_EQ(lacking(), 0);
  mesh.isolate(9);
  mesh.write(3, "k", "p", "w");
  mesh.peer(3).inquire(mesh.now(), seq + 1);
  mesh.pass(1s);
  EXPECT_TRUE(mesh.peer(3).holders(seq + 1).size() == 39u);
}

TEST(PeerTree, AReplicationCheckCompletesOnceAllPeersHaveAllChanges) {
  SparseMesh mesh(40, 9, 8);
  mesh.pass(15s);
  mesh.write(30, "k", "p", "v");
  gossip::ReplicationCheck check;
  std::vector<std::string> missing;
  for (int look = 0; look < 4; ++look) {
    missing = mesh.peer(3).unconfirmed_peers(check);
    mesh.pass(2s);
  }
  EXPECT_TRUE(missing.empty());
  mesh.isolate(9);
  mesh.pass(10s);
  check = {};
  EXPECT_EQ(mesh.peer(3).unconfirmed_peers(check).size(), 1u);
}

TEST(PeerTree, AClusterAboveTheMeshLimitSwitchesToATree) {
  SparseMesh mesh(12, 10, 12);
  mesh.pass(5s);
  EXPECT_EQ(mesh.links_of(0), 11u);
  for (std::size_t node = 0; node < 12; ++node) {
    gossip::Config config = mesh.config(node);
    config.mesh_max = 8;
    mesh.restart(node, config);
    mesh.write(node, "k", "p", std::to_string(node));
    mesh.pass(2s);
    EXPECT_EQ(mesh.lacking(std::to_string(node)), 0u);
  }
  mesh.pass(60s);
  EXPECT_LE(mesh.links_of(0), 8u);
  EXPECT_LE(mesh.copies(5), 1.1);
  EXPECT_TRUE(mesh.equal());
}

}  // namespace
