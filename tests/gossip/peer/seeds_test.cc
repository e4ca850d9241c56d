// Clusters whose members are not at their configured addresses.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "gossip/protocol/wire.h"
#include "tests/support/gossip/mesh.h"
#include "tests/support/gossip/roster_entries.h"

namespace {

using std::chrono::seconds;
using test::Mesh;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;

using SeedsByNode = std::map<std::size_t, std::string>;

enum class MemberSource { kList, kRoster };

std::string stale_address(std::size_t node) { return std::to_string(900 + node); }

// Every node listens at its index, but the others know it by an address where nothing listens.
Mesh moved_mesh(MemberSource source, std::size_t nodes, const SeedsByNode& seeds,
                std::uint64_t random_seed = 1, std::size_t mesh_max = 32) {
  const auto name = [](std::size_t node) { return std::string(1, static_cast<char>('a' + node)); };
  const auto configure = [&](std::size_t at, gossip::Config& config) {
    config.listen = std::to_string(at);
    config.mesh_max = mesh_max;
    if (seeds.contains(at)) config.seeds = {seeds.at(at)};
    for (auto& peer : config.peers) peer.address = stale_address(std::stoul(peer.address));
    if (source == MemberSource::kList) return;
    const tests::Admissions world;
    config.peers.clear();
    config.address = config.listen;
    config.identity = tests::identity(name(at));
    config.operators = {verify_key_of(world.operator_seed)};
    for (std::size_t node = 0; node < nodes; ++node) {
      gossip::Member member = tests::member(name(node), gossip::RosterState::kActive);
      member.address = stale_address(node);
      config.roster.push_back(to_record(tests::kCluster, world.by_operator(member)));
    }
  };
  return {nodes, random_seed, configure};
}

bool fully_linked(Mesh& mesh, std::size_t nodes) {
  for (std::size_t node = 0; node < nodes; ++node) {
    if (!mesh.peer(node).complete()) return false;
  }
  return true;
}

class MovedPeers : public testing::TestWithParam<MemberSource> {
 protected:
  static void expect_reunion(std::size_t nodes, const SeedsByNode& seeds,
                             std::size_t mesh_max = 32) {
    for (std::uint64_t random_seed = 1; random_seed <= 2; ++random_seed) {
      Mesh mesh = moved_mesh(GetParam(), nodes, seeds, random_seed, mesh_max);
      for (std::size_t node = 0; node < nodes; ++node) mesh.write(node, "k", "p", "v");
      mesh.pass(seconds(15));
      EXPECT_TRUE(fully_linked(mesh, nodes)) << random_seed;
      EXPECT_TRUE(mesh.equal()) << random_seed;
      const std::uint64_t dials = mesh.seed_dials();
      mesh.pass(seconds(20));
      EXPECT_EQ(mesh.seed_dials(), dials) << "all members are reachable";
    }
  }
};

TEST_P(MovedPeers, StayPartitionedWithoutSeeds) {
  Mesh mesh = moved_mesh(GetParam(), 3, {});
  mesh.pass(seconds(60));
  EXPECT_EQ(mesh.peer(0).reach().linked, 0u);
  EXPECT_EQ(mesh.seed_dials(), 0u);
}

TEST_P(MovedPeers, ReuniteThroughOneSeed) { expect_reunion(3, {{0, "1"}, {1, "1"}, {2, "1"}}); }

TEST_P(MovedPeers, ReuniteThroughANameWithAllAddresses) {
  expect_reunion(3, {{0, "0,1,2"}, {1, "0,1,2"}, {2, "0,1,2"}});
}

TEST_P(MovedPeers, ReuniteIfOnlyOneHasThatName) { expect_reunion(3, {{2, "0,1,2"}}); }

TEST_P(MovedPeers, ReuniteThroughAChainOfSeeds) {
  expect_reunion(4, {{0, "1"}, {1, "2"}, {2, "3"}});
}

TEST_P(MovedPeers, ReuniteThroughOneSeedWithoutAFullMesh) {
  constexpr std::size_t kNodes = 14;
  SeedsByNode seeds;
  for (std::size_t node = 0; node < kNodes; ++node) seeds[node] = "0";
  Mesh mesh = moved_mesh(GetParam(), kNodes, seeds, 1, 2);
  mesh.write(kNodes - 1, "k", "p", "v");
  mesh.pass(seconds(20));
  EXPECT_TRUE(fully_linked(mesh, kNodes));
  EXPECT_TRUE(mesh.equal());
}

TEST_P(MovedPeers, FindARestartedPeerThatHasNoSeeds) {
  Mesh mesh = moved_mesh(GetParam(), 3, {{0, "1,2"}});
  mesh.pass(seconds(10));
  mesh.isolate(0);
  mesh.restart(1);
  mesh.pass(seconds(15));
  EXPECT_EQ(mesh.peer(1).reach().linked, 1u);
}

INSTANTIATE_TEST_SUITE_P(Seeds, MovedPeers,
                         testing::Values(MemberSource::kList, MemberSource::kRoster),
                         [](const auto& info) {
                           return info.param == MemberSource::kList ? "List" : "Roster";
                         });

TEST(Seeds, NeitherSideReportsAnUnknownPeerAndEachSeedIsLoggedOnce) {
  Mesh mesh = moved_mesh(MemberSource::kList, 2, {});
  gossip::Config outsider;
  outsider.cluster = "test";
  outsider.identity = tests::identity("x");
  mesh.add(outsider);
  outsider.cluster = "other";
  mesh.add(outsider);
  gossip::Config config = mesh.config(0);
  config.seeds = {"0", "2", "3", "77"};  // Itself, an unknown peer, another cluster, no listener.
  mesh.restart(0, config);
  mesh.pass(seconds(300));
  for (std::size_t node = 0; node < mesh.size(); ++node) {
    EXPECT_FALSE(mesh.peer(node).unknown_peer());
    EXPECT_EQ(mesh.peer(node).refusal_count(), 0u);
    EXPECT_EQ(mesh.peer(node).reach().linked, 0u);
  }
  std::vector<std::string> logged = mesh.notices();
  std::erase_if(logged, [](const std::string& line) {
    return line.starts_with("not linked with") || line.contains(" is dead");
  });
  EXPECT_THAT(logged, testing::UnorderedElementsAre(HasSubstr("is not a cluster member"),
                                                    HasSubstr("seed 3: the remote end has a"),
                                                    "seed 77: refused"));
  EXPECT_LE(mesh.seed_dials(), config.seeds.size() * 45) << "a round every 7.5 s at most";
}

TEST(Seeds, ARemovedPeerAtASeedIsNotLinked) {
  Mesh mesh = moved_mesh(MemberSource::kRoster, 3, {{0, "2"}});
  const gossip::Member removed = tests::member("c", gossip::RosterState::kRemoved, 9);
  ASSERT_TRUE(mesh.submit(0, to_record(tests::kCluster, tests::Admissions().by_operator(removed))));
  mesh.pass(seconds(30));
  EXPECT_GT(mesh.seed_dials(), 0u);
  EXPECT_THAT(mesh.notices(), Not(Contains(testing::StartsWith("linked with"))));
  EXPECT_THAT(mesh.notices(), Not(Contains(HasSubstr("dropped"))));
}

TEST(Seeds, CauseNoTrafficWhileAllMembersAreReachable) {
  const auto traffic = [](const std::vector<std::string>& seeds) {
    Mesh mesh(3, 1, [&](std::size_t, gossip::Config& config) { config.seeds = seeds; });
    std::size_t announcements = 0;
    mesh.tap([&](std::size_t, std::size_t, crdt::BytesView frame) {
      crdt::ReceivedNames names;
      const auto messages = gossip::decode_frame(frame, names);
      for (const gossip::Message& message : messages.value()) {
        announcements += std::holds_alternative<gossip::Addresses>(message) ? 1 : 0;
      }
      return crdt::Bytes(frame);
    });
    mesh.pass(seconds(30));
    EXPECT_TRUE(fully_linked(mesh, 3));
    return announcements + mesh.seed_dials();
  };
  EXPECT_EQ(traffic({}), 0u);
  EXPECT_EQ(traffic({"0,1,2"}), 0u);
}

}  // namespace
