// Regression tests modelled on outages of other systems. Those of memberlist are in
// membership_test.cc.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "gossip/swim/membership.h"
#include "tests/support/gossip/hostile_peer.h"
#include "tests/support/gossip/member_world.h"
#include "tests/support/gossip/mesh.h"
#include "tests/support/gossip/roster_entries.h"

namespace gossip {
namespace {

using namespace std::chrono_literals;
using test::MemberWorld;
using test::Mesh;

// Returns an operator-signed roster entry for the Mesh node at `index`.
crdt::Record outage_entry(std::size_t index, RosterState state, std::uint64_t version) {
  Member about = tests::member(std::string(1, static_cast<char>('a' + index)), state, version);
  about.address = std::to_string(index);
  return to_record(tests::kCluster, tests::Admissions().by_operator(about));
}

void configure_three_founders(std::size_t index, Config& config) {
  config.peers.clear();
  config.identity = tests::identity(std::string(1, static_cast<char>('a' + index)));
  config.operators = {verify_key_of(tests::Admissions().operator_seed)};
  for (std::size_t i = 0; i < 3; ++i) {
    config.roster.push_back(outage_entry(i, RosterState::kActive, 1));
  }
}

std::vector<std::string> others_as_seen_by(Mesh& mesh, std::size_t node) {
  std::vector<std::string> seen;
  for (const PeerStatus& peer : mesh.status(node)) seen.push_back(peer.name + " " + peer.member);
  return seen;
}

// basho/riak_kv #679: after a key's tombstone was purged, a new write restarted its counter at one.
// A replica that had been offline still had the tombstone, which then deleted the new value.
TEST(HistoricOutage, RiakKv679AnOldDeleteDoesNotRemoveALaterWrite) {
  for (const bool wiped : {false, true}) {
    SCOPED_TRACE(wiped ? "the writer lost its store" : "the writer kept its store");
    Mesh mesh(2, 679);
    mesh.write(0, "k", "p", "first life");
    mesh.remove(0, "k", "p");
    ASSERT_TRUE(mesh.settle());
    mesh.cut(0, 1);
    mesh.pass(6min);  // Waits for the first scrub, which sweeps the store.
    if (wiped) mesh.roll_back(0, node::MemoryStore());
    mesh.write(0, "k", "p", "second life");
    mesh.heal();
    ASSERT_TRUE(mesh.settle());
    EXPECT_EQ(mesh.read(0, "k", "p"), "second life");
    EXPECT_EQ(mesh.read(1, "k", "p"), "second life");
  }
}

// quickwit-oss/chitchat #110: a node that was catching up after a partition received a deleted key
// from a node that had missed the delete, and kept it.
TEST(HistoricOutage, Chitchat110AStalePeerDoesNotResurrectADeletedValue) {
  Mesh mesh(3, 110);
  mesh.isolate(2);
  mesh.write(0, "k", "p", "deleted");
  ASSERT_TRUE(mesh.settle());
  mesh.isolate(1);
  mesh.remove(0, "k", "p");
  mesh.pass(6min);  // Waits for the first scrub, which sweeps the store.
  mesh.heal(0, 2);
  ASSERT_TRUE(mesh.settle());
  mesh.isolate(0);
  ASSERT_EQ(mesh.read(1, "k", "p"), "deleted");
  mesh.heal(1, 2);
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.read(2, "k", "p"), "");
  EXPECT_TRUE(mesh.equal());
}

// superfly/corrosion #352: two nodes that deleted the same row never converged.
// akkadotnet/akka.net #5022: nodes kept gossiping about data that they all had.
TEST(HistoricOutage, Corrosion352ConcurrentDeletesConvergeAndTrafficStops) {
  Mesh mesh(2, 352);
  const auto bytes_of_a_minute = [&] {
    const std::uint64_t before = mesh.bytes_sent();
    mesh.pass(1min);
    return mesh.bytes_sent() - before;
  };
  ASSERT_TRUE(mesh.settle());
  const std::uint64_t idle = bytes_of_a_minute();
  mesh.write(0, "k", "p", "v");
  ASSERT_TRUE(mesh.settle());
  mesh.remove(0, "k", "p");
  mesh.remove(1, "k", "p");
  ASSERT_TRUE(mesh.settle());
  EXPECT_EQ(mesh.document(0, "k"), mesh.document(1, "k"));
  EXPECT_EQ(mesh.read(0, "k", "p"), "");
  EXPECT_LE(bytes_of_a_minute(), idle * 11 / 10);
}

// Corrosion at Fly.io: a certificate expired, and the retries of all nodes saturated the uplinks.
// Here every connection is accepted, but no handshake succeeds.
TEST(HistoricOutage, CorrosionFailedHandshakesBackOffAndWriteNothing) {
  std::vector<PeerConfig> others;
  for (std::uint8_t i = 1; i <= 8; ++i) others.push_back(test::hostile_config(i, "other"));
  const PeerConfig greatest = std::ranges::max(others, {}, &PeerConfig::public_key);
  for (const bool hangs_up : {false, true}) {
    SCOPED_TRACE(hangs_up ? "the other hangs up" : "the other's answer proves nothing");
    test::LonePeer peer({greatest});
    ASSERT_LT(peer.key(), greatest.public_key) << "the smaller key dials";
    const auto stored = peer.data();
    int dials = 0;
    for (const crdt::Instant until = peer.now() + 1min; peer.now() < until; peer.pass(50ms)) {
      for (const std::string& address : peer.take_dials()) {
        ++dials;
        const LinkId link = peer.dialled(address);
        if (hangs_up) peer.ended(link);
        if (!hangs_up) peer.bytes(link, crdt::Bytes("\0\x60", 2) + crdt::Bytes(0x60, 'x'));
      }
    }
    EXPECT_GE(dials, 30);  // Every 1.5 to 2 s, after a few quick ones.
    EXPECT_LE(dials, 46);
    EXPECT_LE(peer.notices().size(), 3u);
    EXPECT_EQ(peer.data(), stored);
  }
}

// CASSANDRA-10969, scylladb #5164: a guard refused generations far above the known one. Generations
// were start times, so a node that had run for a year was refused after a restart.
TEST(HistoricOutage, Cassandra10969TheIncarnationGuardAcceptsALinkedMember) {
  MemberWorld world(4, 10'969);
  ASSERT_TRUE(world.run_until(5s, [&] { return world.all_alive(); }));
  world.kill_process(3);
  ASSERT_TRUE(world.run_until(20s, [&] { return world.all_believe(3, Liveness::kDead); }));
  world.roll_back(3, 2 * MemberTable::kJumpMax);
  ASSERT_GT(world.table(3).self().incarnation, MemberTable::kJumpMax);
  EXPECT_TRUE(world.run_until(5s, [&] { return world.all_alive(); }));
  world.restart(0);  // Node 0 forgets the incarnations of the others.
  world.run_for(30s);
  EXPECT_TRUE(world.all_alive());
}

// quickwit-oss/chitchat #94: a restarted node was listed twice, once for each generation.
TEST(HistoricOutage, Chitchat94ARestartLeavesNoDuplicateMember) {
  Mesh mesh(2, 94);
  ASSERT_TRUE(mesh.settle());
  Config config = mesh.config(1);
  ++config.starts;
  mesh.restart(1, config);
  mesh.pass(10s);
  ASSERT_THAT(others_as_seen_by(mesh, 0), testing::ElementsAre("b alive"));
  EXPECT_EQ(mesh.status(0).front().incarnation, mesh.peer(1).incarnation());
}

// scylladb #14991, quickwit-oss/chitchat #155: each node forgot a removed node at a different time,
// and relearned it from those that had not. In Scylla, the removed node then owned data again.
TEST(HistoricOutage, Scylla14991AStalePeerDoesNotRestoreARemovedOwner) {
  Mesh mesh(3, 14'991, configure_three_founders);
  ASSERT_TRUE(mesh.settle());
  mesh.isolate(0);
  ASSERT_TRUE(mesh.submit(0, outage_entry(2, RosterState::kRemoved, 2)));
  ASSERT_TRUE(mesh.submit(1, outage_entry(2, RosterState::kActive, 3)));
  mesh.pass(10min);
  mesh.restart(0);
  ASSERT_THAT(others_as_seen_by(mesh, 1), testing::Contains("c alive"));
  mesh.heal();
  mesh.pass(1min);
  EXPECT_THAT(others_as_seen_by(mesh, 0), testing::ElementsAre("b alive"));
  EXPECT_THAT(others_as_seen_by(mesh, 1), testing::ElementsAre("a alive"));
  for (int i = 0; i < 30; ++i) {
    const std::string key = "k" + std::to_string(i);
    EXPECT_NE(mesh.peer(0).owns(key), mesh.peer(1).owns(key)) << key;
    ASSERT_FALSE(mesh.peer(2).owns(key)) << key;
  }
}

}  // namespace
}  // namespace gossip
