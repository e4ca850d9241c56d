#include "gossip/send/push_sender.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

struct PushSenderTest : testing::Test, test::ComponentRig {
  void push(const std::string& key) {
    const crdt::Change change = write(key);
    pushes.push(repository.head(), change);
  }

  // Makes the cluster sparse, links all neighbors, and returns a link that is not a branch.
  Link& make_sparse() {
    for (std::uint8_t n = 2; n <= 40; ++n) add_peer(n);
    // Near the root of the tree every link is a branch, so look for a key that is farther out.
    for (std::uint8_t n = 41; n < 100; ++n) {
      self.key = key_of(n);
      Topology trial(self, peers);
      if (trial.update().mode_changed && trial.branches().size() < peers.neighbors().size()) break;
    }
    EXPECT_TRUE(topology.update().mode_changed);
    Link* lazy = nullptr;
    for (std::uint8_t n = 2; n <= 40; ++n) {
      if (!peers.find(key_of(n))->neighbor) continue;
      Link& link = connect_live(n);
      tree.on_feed(link, Feed::kBranches);
      if (!topology.branches().contains(link.key())) lazy = &link;
    }
    tree.update(now);
    CHECK(lazy != nullptr);
    return *lazy;
  }

  UnacknowledgedWrites unacknowledged;
  AnswerSender answers{repository};
  OfferSender offers{self.config, repository, links, topology, answers, rng, output};
  BroadcastTree tree{links, peers, topology, offers};
  PushSender pushes{self, links, peers, topology, tree, offers, unacknowledged};
};

TEST_F(PushSenderTest, PushesToLiveLinksAndTracksTheWriteUntilItIsAcknowledged) {
  Link& live = connect_live(2);
  Link& scanning = connect(3);
  const crdt::Change change = write("k");
  pushes.push(1, change);
  EXPECT_THAT(sent<Push>(live), ElementsAre(Push{1, true, change}));
  EXPECT_THAT(sent<Push>(scanning), IsEmpty());
  pushes.on_acknowledged(scanning, {{1}});
  EXPECT_NE(unacknowledged.find("k"), nullptr);
  pushes.on_acknowledged(live, {{1}});
  EXPECT_EQ(unacknowledged.find("k"), nullptr);
}

TEST_F(PushSenderTest, ForwardsOnlyToPeersWithoutALinkToTheSource) {
  Link& source = connect_live(2);
  Link& linked = connect_live(3);
  Link& unlinked = connect_live(4);
  source.their_links = {linked.hello->epoch};
  const crdt::Change change = write("k");
  pushes.forward(source, 1, change);
  EXPECT_THAT(sent<Push>(source), IsEmpty());
  EXPECT_THAT(sent<Push>(linked), IsEmpty());
  EXPECT_THAT(sent<Push>(unlinked), ElementsAre(Push{1, false, change}));
  source.their_links.insert(unlinked.hello->epoch);
  EXPECT_FALSE(pushes.forwards_from(source));
}

TEST_F(PushSenderTest, InASparseClusterPushesOnlyAlongBranches) {
  make_sparse();
  push("k");
  for (auto& [id, link] : links) {
    EXPECT_EQ(sent<Push>(link).size(), topology.branches().count(link.key())) << link.name;
  }
}

TEST_F(PushSenderTest, LateOffersGraftALinkAndADuplicatePrunesIt) {
  Link& lazy = make_sparse();
  tree.on_offer(lazy, true);
  EXPECT_EQ(tree.requested_feed(lazy), Feed::kBranches);
  tree.on_offer(lazy, true);
  EXPECT_EQ(tree.requested_feed(lazy), Feed::kGrafted);
  push("k");
  EXPECT_THAT(sent<Push>(lazy), SizeIs(1));
  tree.on_duplicate_change(lazy);
  push("k");
  EXPECT_THAT(sent<Push>(lazy), IsEmpty());
}

TEST_F(PushSenderTest, ABrokenBranchGraftsTheOtherLinksUntilItIsBack) {
  const Link& lazy = make_sparse();
  Link& branch = *peers.find(*topology.branches().begin())->link;
  peers.detach(branch);
  tree.update(now);
  EXPECT_TRUE(tree.eager(lazy));
  peers.attach(branch);
  tree.update(now);
  EXPECT_FALSE(tree.eager(lazy));
}

}  // namespace
}  // namespace gossip
