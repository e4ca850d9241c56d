#include "gossip/recovery/fork_detector.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::ElementsAre;
using testing::SizeIs;

// The local node has made one write to "k", which no peer has acknowledged.
struct ForkDetectorTest : testing::Test, test::ComponentRig {
  ForkDetectorTest() {
    unacknowledged.record_write(1, write("k"), self.epoch);
    forks.start(now);
  }

  UnacknowledgedWrites unacknowledged;
  PeerProfiles profiles{self, output};
  AnswerSender answers{repository};
  OfferSender offers{self.config, repository, links, topology, answers, rng, output};
  BroadcastTree tree{links, peers, topology, offers};
  Announcer announcer{self.config, repository.recovery(), links, topology, tree, profiles};
  ForkDetector forks{self, repository, unacknowledged, answers, offers, announcer, rng, output};
  Link& link = connect(2);
};

TEST_F(ForkDetectorTest, ALostAcknowledgementDelaysTheScanUntilTheDocumentMatches) {
  const Resume resume{1, {self.epoch, 1}};
  ASSERT_EQ(forks.check_resume(now, link, resume), ForkDetector::ResumeCheck::kSuspected);
  link.resume_received = resume;
  EXPECT_THAT(sent<Want>(link), ElementsAre(Want{{{"k", {}}}, {}}));
  EXPECT_TRUE(forks.blocks_scan(link));
  EXPECT_FALSE(forks.proves_fork(link, "k", repository.fragment("k", {}).value()));
  forks.clear(link, "k");
  EXPECT_TRUE(link.sender.resumed());
  EXPECT_EQ(unacknowledged.find("k"), nullptr);
}

TEST_F(ForkDetectorTest, AnotherValueUnderTheSameDotProvesAFork) {
  crdt::Document other_history;
  edit(other_history, "k", self.epoch);
  EXPECT_TRUE(forks.proves_fork(link, "k", other_history.fragment({})));
}

TEST_F(ForkDetectorTest, WithholdsAnAnswerUntilTheSuspicionExpires) {
  EXPECT_FALSE(forks.screen_request(now, link, {{{"k", repository.version("k").value()}}, {}}));
  EXPECT_FALSE(answers.has_work());
  EXPECT_EQ(forks.wake_at(), now + ForkDetector::kSuspectFor);
  forks.tick(now + ForkDetector::kSuspectFor, link);
  EXPECT_TRUE(answers.has_work());
  EXPECT_FALSE(forks.wake_at());
}

TEST_F(ForkDetectorTest, EndsTheEpochOnlyWhenItIsOldEnough) {
  ASSERT_EQ(forks.check_resume(now, link, {1, {self.epoch, 2}}),
            ForkDetector::ResumeCheck::kForked);
  EXPECT_TRUE(forks.recover(now, link));
  EXPECT_FALSE(repository.recovery().needs_new_epoch());

  EXPECT_FALSE(forks.recover(now + self.config.epoch_age_min, link));
  EXPECT_TRUE(repository.recovery().needs_new_epoch());
  EXPECT_EQ(repository.version("k").value().of(self.epoch), 0u);
  const std::vector<Linked> announced = sent<Linked>(link);
  ASSERT_THAT(announced, SizeIs(1));
  EXPECT_TRUE(announced[0].catching_up);
}

}  // namespace
}  // namespace gossip
