// Clusters too large for all to link with all: changes go along a tree over a few links each. Here
// forty peers, of whom eight would link with all.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/gossip/peer/forest.h"

namespace {

using test::Forest;
using namespace std::chrono_literals;

TEST(PeerTree, WhoeverDiesInTheMiddleOfABroadcastAllOthersGetIt) {
  Forest forest(40, 5, 8);
  forest.pass(15s);
  for (std::size_t victim = 1; victim < forest.size(); ++victim) {
    const std::string value = std::to_string(victim);
    forest.write(0, "k", "p", value);
    for (std::uint64_t left = forest.rng().below(80); left > 0; --left) forest.deliver_one();
    forest.isolate(victim);
    forest.deliver();
    forest.pass(1s);
    EXPECT_EQ(forest.lacking(value, {victim}), 0u) << "without " << victim;
    forest.heal();
    forest.pass(5s);
    EXPECT_EQ(forest.lacking(value), 0u) << victim << " is back";
  }
}

// Its links stay, and say nothing: only probes find it.
TEST(PeerTree, AHostThatDiesInSilenceDelaysChangesForSecondsAndNoLonger) {
  Forest forest(40, 11, 8);
  std::optional<std::size_t> dead;
  forest.tap([&](std::size_t from, std::size_t to, crdt::BytesView frame) {
    return from == dead || to == dead ? crdt::Bytes() : crdt::Bytes(frame);
  });
  forest.pass(15s);
  for (const std::size_t victim : {3, 17, 30}) {
    dead = victim;
    forest.write(0, "k", "p", "through " + std::to_string(victim));
    forest.pass(3s);
    EXPECT_EQ(forest.lacking("through " + std::to_string(victim), {victim}), 0u);
    forest.pass(7s);
    forest.write(0, "k", "p", "past " + std::to_string(victim));
    forest.deliver();
    EXPECT_EQ(forest.lacking("past " + std::to_string(victim), {victim}), 0u);
    dead.reset();
    forest.pass(10s);
  }
  EXPECT_TRUE(forest.equal());
}

// memberlist #222, where its neighbours alone would know it: they died for good meanwhile.
TEST(PeerTree, WhoeverWasAloneComesBackThoughAllItsNeighboursAreGone) {
  Forest forest(40, 6, 8);
  forest.pass(15s);
  std::set<std::size_t> gone;
  for (const gossip::PeerStatus& peer : forest.status(7)) {
    if (peer.state == "linked") gone.insert(std::stoul(peer.address));
  }
  gone.erase(0);
  forest.isolate(7);
  forest.pass(60s);
  for (const std::size_t node : gone) forest.isolate(node);
  forest.write(0, "k", "p", "meanwhile");
  forest.pass(60s);
  forest.heal();
  for (const std::size_t node : gone) forest.isolate(node);
  forest.pass(20s);
  EXPECT_EQ(forest.read(7, "k", "p"), "meanwhile");
}

// memberlist #312, where nobody that is left had a link with it.
TEST(PeerTree, WhoeverIsLostWithAllItsNeighboursIsDeadToTheOthers) {
  Forest forest(40, 12, 8);
  forest.pass(15s);
  std::set<std::size_t> gone{7};
  for (const gossip::PeerStatus& peer : forest.status(7)) {
    if (peer.state == "linked") gone.insert(std::stoul(peer.address));
  }
  for (const std::size_t node : gone) forest.isolate(node);
  forest.pass(60s);
  for (std::size_t node = 0; node < forest.size(); ++node) {
    if (gone.contains(node)) continue;
    for (const gossip::PeerStatus& peer : forest.status(node)) {
      const bool lost = gone.contains(std::stoul(peer.address));
      EXPECT_EQ(peer.member, lost ? "dead" : "alive") << peer.address << ", says " << node;
    }
  }
}

TEST(PeerTree, APushThatIsLostInTwentyComesLateAndOnce) {
  Forest forest(40, 7, 8);
  forest.lose_pushes(5);
  forest.pass(15s);
  std::uint64_t bytes = 0;
  for (int i = 0; i < 50; ++i) {
    const std::uint64_t before = forest.bytes_sent();
    forest.write(forest.rng().below(40), "k" + std::to_string(i % 10), "p",
                 std::string(Forest::kPayload, 'x') + std::to_string(i));
    forest.pass(1s);
    bytes += forest.bytes_sent() - before;
  }
  forest.pass(10s);
  EXPECT_TRUE(forest.equal());
  EXPECT_LE(forest.copies_in(bytes) / 50, 2.0);
}

TEST(PeerTree, WhoHoldsAChangeIsKnownOfThoseThatAreNotLinkedToo) {
  Forest forest(40, 8, 8);
  forest.pass(15s);
  const std::uint64_t seq = forest.write(3, "k", "p", "v");
  const auto lacking = [&] {
    const auto holders = forest.peer(3).holders(seq);
    return std::count_if(holders.begin(), holders.end(), [](auto& h) { return !h.durable; });
  };
  forest.deliver();
  EXPECT_GE(lacking(), 30);
  forest.peer(3).inquire(forest.now(), seq);
  forest.pass(1s);
  EXPECT_EQ(lacking(), 0);
  forest.isolate(9);
  forest.write(3, "k", "p", "w");
  forest.peer(3).inquire(forest.now(), seq + 1);
  forest.pass(1s);
  EXPECT_TRUE(forest.peer(3).holders(seq + 1).size() == 39u);
}

TEST(PeerTree, ACensusOfAllIsWholeOnceAllHoldWhatAnyHeld) {
  Forest forest(40, 9, 8);
  forest.pass(15s);
  forest.write(30, "k", "p", "v");
  gossip::Census census;
  std::vector<std::string> missing;
  for (int look = 0; look < 4; ++look) {
    missing = forest.peer(3).missing(census);
    forest.pass(2s);
  }
  EXPECT_TRUE(missing.empty());
  forest.isolate(9);
  forest.pass(10s);
  census = {};
  EXPECT_EQ(forest.peer(3).missing(census).size(), 1u);
}

TEST(PeerTree, AClusterThatGrowsBeyondAMeshGoesOnAsATree) {
  Forest forest(12, 10, 12);
  forest.pass(5s);
  EXPECT_EQ(forest.links_of(0), 11u);
  for (std::size_t node = 0; node < 12; ++node) {
    gossip::Config config = forest.config(node);
    config.mesh_max = 8;
    forest.restart(node, config);
    forest.write(node, "k", "p", std::to_string(node));
    forest.pass(2s);
    EXPECT_EQ(forest.lacking(std::to_string(node)), 0u);
  }
  forest.pass(60s);
  EXPECT_LE(forest.links_of(0), 8u);
  EXPECT_LE(forest.copies(5), 1.1);
  EXPECT_TRUE(forest.equal());
}

}  // namespace
