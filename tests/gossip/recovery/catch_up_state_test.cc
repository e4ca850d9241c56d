#include "gossip/recovery/catch_up_state.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::HasSubstr;

struct CatchUpStateTest : testing::Test, test::ComponentRig {
  Roster roster{"test", {}};
  PeerProfiles profiles{self, output};
  AnswerSender answers{repository};
  OfferSender offers{self.config, repository, links, topology, answers, rng, output};
  BroadcastTree tree{links, peers, topology, offers};
  Announcer announcer{self.config, repository.recovery(), links, topology, tree, profiles};
  CatchUpState state{repository, repository.recovery(), links, peers, roster, announcer, output};
  const crdt::Cursor lost{crdt::ReplicaId{99}, 5};  // A position in an epoch that the store lacks.
};

TEST_F(CatchUpStateTest, ALostEpochStartsACatchUpThatOnlyACompletePeerEnds) {
  state.check_cursor(now, connect(2), lost);
  EXPECT_THAT(repository.recovery().catching_up(),
              HasSubstr("p2 has replicated this peer's log up to row 5"));
  Link& source = connect_live(3);
  source.catching_up = true;
  state.update(now);
  EXPECT_FALSE(repository.recovery().catching_up().empty());
  source.catching_up = false;
  state.update(now);
  EXPECT_EQ(repository.recovery().catching_up(), "");
}

TEST_F(CatchUpStateTest, AReportAfterTheFirstCatchUpIsOnlyCounted) {
  const Link& link = connect_live(2);
  state.update(now);
  state.check_cursor(now, link, lost);
  EXPECT_EQ(repository.recovery().catching_up(), "");
  EXPECT_EQ(state.rollbacks_found(), 1u);
}

}  // namespace
}  // namespace gossip
