#include "gossip/send/offer_sender.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::IsEmpty;
using testing::SizeIs;

struct OfferSenderTest : testing::Test, test::ComponentRig {
  AnswerSender answers{repository};
  OfferSender offers{self.config, repository, links, topology, answers, rng, output};
};

TEST_F(OfferSenderTest, AScanOffersTheRowsAfterTheCursorAtOnce) {
  write("old");
  write("new");
  Link& link = connect(2);
  link.resume_received = Resume{1, {self.epoch, 1}};
  offers.start_scan(link);
  EXPECT_TRUE(offers.end_batch(now, link));
  const std::vector<Offer> made = sent<Offer>(link);
  ASSERT_THAT(made, SizeIs(1));
  ASSERT_THAT(made[0].documents, SizeIs(1));
  EXPECT_EQ(made[0].documents[0].key, "new");
  EXPECT_TRUE(made[0].tail);
}

TEST_F(OfferSenderTest, DelaysOffersOnALiveLink) {
  Link& link = connect_live(2);
  write("k");
  EXPECT_FALSE(offers.end_batch(now, link));
  EXPECT_EQ(offers.wake_at(now), now + self.config.offer_after);
  offers.tick(now, link);
  EXPECT_THAT(sent<Offer>(link), IsEmpty());
  offers.tick(now + self.config.offer_after, link);
  EXPECT_THAT(sent<Offer>(link), SizeIs(1));
}

TEST_F(OfferSenderTest, ADelayedOfferBecomesDueWhenThePeerLosesALink) {
  Link& link = connect_live(2);
  const Link& third = connect_live(3);
  write("k");
  offers.end_batch(now, link);
  offers.on_remote_links_changed(now, link, {third.hello->epoch});
  EXPECT_EQ(offers.wake_at(now), now);
}

}  // namespace
}  // namespace gossip
