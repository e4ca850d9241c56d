// A peer that announces less than Config::minimum_version gets no link.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "tests/support/gossip/mesh.h"

namespace gossip::minimum_version_test {
namespace {

using namespace std::chrono_literals;

// Like a release that links with its predecessor. Version 0 announces nothing.
void run_version(Config& config, std::uint16_t version) {
  config.features.clear();
  if (version > 0) config.features["app"] = version;
  config.minimum_version = version == 3 ? MinimumVersion{"app", 2, "upgrade it"} : MinimumVersion();
}

test::Mesh::Configure running(std::vector<std::uint16_t> versions) {
  return [versions = std::move(versions)](std::size_t node, Config& config) {
    run_version(config, versions[node]);
  };
}

void restart_as(test::Mesh& mesh, std::size_t node, std::uint16_t version) {
  Config config = mesh.config(node);
  run_version(config, version);
  ++config.starts;
  mesh.restart(node, config);
  mesh.pass(10s);
}

std::ptrdiff_t lines_with(const test::Mesh& mesh, const std::string& text) {
  return std::ranges::count_if(mesh.notices(),
                               [&](const std::string& line) { return line.contains(text); });
}

void expect_refusal_until_upgrade(std::size_t current, std::uint16_t old_version) {
  const std::size_t old = 1 - current;
  std::vector<std::uint16_t> versions{3, 3};
  versions[old] = old_version;
  test::Mesh mesh(2, 1, running(versions));
  mesh.write(current, "k", "new", "1");
  mesh.write(old, "k", "old", "2");
  mesh.pass(60s);
  const PeerStatus refused = mesh.status(current).at(0);
  EXPECT_TRUE(refused.is_too_old);
  EXPECT_NE(refused.state, "linked");
  EXPECT_EQ(mesh.read(current, "k", "old"), "");
  EXPECT_EQ(mesh.read(old, "k", "new"), "");
  EXPECT_EQ(lines_with(mesh, "refused a link with " + refused.name + ": upgrade it"), 1);
  EXPECT_EQ(lines_with(mesh, "dropped the link"), 0);
  EXPECT_EQ(mesh.violations(), 0U);
  EXPECT_TRUE(mesh.peer(current).owns("work", "app"));

  restart_as(mesh, old, 2);
  ASSERT_TRUE(mesh.settle());
  EXPECT_TRUE(mesh.equal());
  EXPECT_FALSE(mesh.status(current).at(0).is_too_old);
}

TEST(MinimumVersion, RefusesALowerOrAbsentVersionWhicheverSideDials) {
  for (const std::size_t current : {0, 1}) {
    for (const std::uint16_t old_version : {0, 1}) {
      SCOPED_TRACE(testing::Message() << "peer " << current << " meets version " << old_version);
      expect_refusal_until_upgrade(current, old_version);
    }
  }
}

TEST(MinimumVersion, LosesNoWriteOfAPeerThatIsLinkedOnlyWithThePreviousVersion) {
  test::Mesh mesh(3, 1, running({3, 2, 1}));
  mesh.write(2, "k", "old", "1");
  mesh.pass(20s);
  EXPECT_EQ(mesh.read(0, "k", "old"), "1");
  EXPECT_TRUE(mesh.peer(1).owns("work", "app"));
  EXPECT_TRUE(mesh.peer(0).some_member_runs("app", 2));

  restart_as(mesh, 1, 3);
  EXPECT_FALSE(mesh.peer(0).some_member_runs("app", 2));
  EXPECT_NE(mesh.peer(0).owns("work", "app"), mesh.peer(1).owns("work", "app"));
}

}  // namespace
}  // namespace gossip::minimum_version_test
