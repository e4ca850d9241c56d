#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string_view>

#include "gossip/protocol/wire.h"
#include "tests/support/gossip/mesh.h"

namespace gossip::ownership_test {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

// Returns the nodes from `first` on that own some key. Expects exactly one owner for each key.
std::set<std::size_t> owners(test::Mesh& mesh, std::string_view feature, std::size_t first = 0) {
  std::set<std::size_t> found;
  for (int key = 0; key < 60; ++key) {
    int count = 0;
    for (std::size_t node = first; node < mesh.size(); ++node) {
      if (!mesh.peer(node).owns(std::to_string(key), feature)) continue;
      found.insert(node);
      ++count;
    }
    EXPECT_EQ(count, 1) << "key " << key;
  }
  return found;
}

void restart_with(test::Mesh& mesh, std::size_t node, const FeatureVersions& features) {
  Config config = mesh.config(node);
  config.features = features;
  ++config.starts;
  mesh.restart(node, config);
  mesh.pass(5s);
}

TEST(Ownership, IsSettledSoonAfterAStartAndAfterAFailure) {
  test::Mesh mesh(3, 1);
  mesh.pass(1s);
  EXPECT_THAT(owners(mesh, {}), ElementsAre(0, 1, 2));
  mesh.isolate(0);
  mesh.pass(2s);
  EXPECT_THAT(owners(mesh, {}, 1), ElementsAre(1, 2));
}

// `keep` may change each message, and returns false to drop it.
crdt::Bytes filter_frame(crdt::BytesView frame, bool (*keep)(Message&)) {
  crdt::ReceivedNames names;
  auto read = read_frame(frame, names);
  crdt::Bytes out;
  for (Message& message : read.value().messages) {
    if (keep(message)) out += encode(message);
  }
  return out;
}

crdt::Bytes without_probes(crdt::BytesView frame) {
  return filter_frame(frame,
                      [](Message& message) { return !std::holds_alternative<Swim>(message); });
}

TEST(Ownership, StaysWithALinkedSuspectUntilItIsDeclaredDead) {
  test::Mesh mesh(3, 1);
  bool mute = false;
  mesh.tap([&](std::size_t from, std::size_t, crdt::BytesView frame) {
    return mute && from == 0 ? without_probes(frame) : crdt::Bytes(frame);
  });
  mesh.pass(5s);
  const auto keys_of_node_1 = [&] {
    std::set<int> keys;
    for (int key = 0; key < 60; ++key) {
      if (mesh.peer(1).owns(std::to_string(key))) keys.insert(key);
    }
    return keys;
  };
  const std::set<int> before = keys_of_node_1();
  mute = true;
  ASSERT_TRUE(mesh.wait_until_first_peer_is(1, "suspect"));
  EXPECT_EQ(keys_of_node_1(), before);
  ASSERT_TRUE(mesh.wait_until_first_peer_is(1, "dead"));
  EXPECT_GT(keys_of_node_1().size(), before.size());
}

TEST(Ownership, GoesToThePeerThatReachesBothEndsOfABrokenLink) {
  test::Mesh mesh(3, 1);
  mesh.pass(5s);
  mesh.cut(0, 1);
  mesh.pass(10s);
  EXPECT_THAT(owners(mesh, {}), ElementsAre(2));
}

TEST(Ownership, FollowsUpgradesAndDowngrades) {
  test::Mesh mesh(3, 1);
  restart_with(mesh, 0, {{"poll", 1}});
  restart_with(mesh, 1, {{"poll", 1}});
  EXPECT_THAT(owners(mesh, "poll"), ElementsAre(0, 1));
  EXPECT_FALSE(mesh.peer(0).some_member_runs("poll", 2));
  restart_with(mesh, 2, {{"poll", 2}});
  EXPECT_THAT(owners(mesh, "poll"), ElementsAre(2));
  EXPECT_TRUE(mesh.peer(0).some_member_runs("poll", 2));
  EXPECT_TRUE(mesh.peer(2).some_member_runs("poll", 1));
  EXPECT_FALSE(mesh.peer(2).some_member_runs("poll", 2));
  restart_with(mesh, 2, {});
  EXPECT_THAT(owners(mesh, "poll"), ElementsAre(0, 1));
}

crdt::Bytes without_features(crdt::BytesView frame) {
  return filter_frame(frame, [](Message& message) {
    if (auto* hello = std::get_if<Hello>(&message)) hello->features.clear();
    if (auto* swim = std::get_if<Swim>(&message)) {
      swim->feature_view = 0;
      for (MembershipUpdate& update : swim->updates) update.features.clear();
    }
    return true;
  });
}

TEST(Ownership, InASparseClusterSurvivesLostAnnouncements) {
  test::Mesh mesh(20, 1, [](std::size_t, Config& config) { config.mesh_max = 4; });
  std::size_t upgraded = 0;
  mesh.tap([&](std::size_t from, std::size_t to, crdt::BytesView frame) {
    return from < upgraded && to < upgraded ? crdt::Bytes(frame) : without_features(frame);
  });
  mesh.pass(10s);
  while (upgraded < mesh.size()) {
    const std::size_t node = upgraded++;
    restart_with(mesh, node, {{"poll", node < 3 ? 2 : 1}});
  }
  mesh.pass(30s);
  ASSERT_LT(mesh.peer(0).reach().linked, mesh.size() - 1);
  EXPECT_THAT(owners(mesh, "poll"), ElementsAre(0, 1, 2));
  for (std::size_t node = 0; node < mesh.size(); ++node) {
    for (const PeerStatus& other : mesh.status(node))
      EXPECT_TRUE(other.features.contains("poll")) << node << " of " << other.name;
  }
}

}  // namespace
}  // namespace gossip::ownership_test
