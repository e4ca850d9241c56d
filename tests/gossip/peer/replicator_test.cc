#include "gossip/peer/replicator.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

// The test plays peer 2, which owns `document`.
struct ReplicatorTest : testing::Test, test::ComponentRig {
  Push next_push() { return {++their_head, true, edit(document, "k", link.hello->epoch)}; }
  void deliver(const Message& message) { ASSERT_FALSE(replicator.on_message(now, link, message)); }
  std::vector<std::uint64_t> acknowledged() {
    return link.outbox.take_delayed(now, {}).acknowledgements;
  }

  PeerProfiles profiles{self, output};
  Replicator replicator{self, repository, links, peers, topology, profiles, refusals, rng, output};
  Link& link = connect_live(2);
  crdt::Document document;
  std::uint64_t their_head = 0;
};

TEST_F(ReplicatorTest, AppliesAcknowledgesAndForwardsAPush) {
  Link& third = connect_live(3);
  deliver(next_push());
  EXPECT_EQ(repository.copy_of("k").value(), document);
  EXPECT_THAT(acknowledged(), ElementsAre(1));
  EXPECT_THAT(sent<Push>(third), SizeIs(1));
}

TEST_F(ReplicatorTest, AcknowledgesAnEarlyPushOnlyAfterItsDependency) {
  const Push first = next_push();
  deliver(next_push());
  replicator.apply_buffered(now);
  EXPECT_THAT(acknowledged(), IsEmpty());
  deliver(first);
  replicator.apply_buffered(now);
  EXPECT_THAT(acknowledged(), ElementsAre(1, 2));
  EXPECT_EQ(repository.copy_of("k").value(), document);
}

TEST_F(ReplicatorTest, RestartsTheScanIfADependencyDoesNotArrive) {
  next_push();
  deliver(next_push());
  ASSERT_EQ(replicator.wake_at(now), now + self.config.push_buffer_timeout);
  EXPECT_TRUE(replicator.tick(now + self.config.push_buffer_timeout, link));
  EXPECT_THAT(sent<Resume>(link), SizeIs(1));
}

TEST_F(ReplicatorTest, ResolvesAnOfferOnlyWhenItsDataHasArrived) {
  const std::uint32_t scan = link.resume_sent.scan;
  deliver(Offer{scan, 0, 4, true, {}, {}, {"x1"}});
  EXPECT_THAT(sent<Want>(link), ElementsAre(Want{{}, {"x1"}, true}));
  replicator.settle(now, now);
  EXPECT_THAT(sent<Resolved>(link), IsEmpty());
  deliver(Records{{{"x1", "requested"}, {"x2", "unrequested"}}});
  replicator.settle(now, now);
  EXPECT_THAT(sent<Resolved>(link), ElementsAre(Resolved{scan, 4}));
  EXPECT_EQ(repository.record("x1").value(), "requested");
  EXPECT_FALSE(repository.record("x2").value());
}

TEST_F(ReplicatorTest, KeepsNoDeadlineForAClosedLink) {
  next_push();
  deliver(next_push());
  write("local");
  replicator.send(now);
  peers.detach(link);
  replicator.on_closed(now, link);
  links.clear();
  EXPECT_EQ(replicator.wake_at(now), now + self.config.scrub_after);
}

}  // namespace
}  // namespace gossip
