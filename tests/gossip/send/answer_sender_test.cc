#include "gossip/send/answer_sender.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "gossip/protocol/peer_limits.h"
#include "tests/support/gossip/component_rig.h"

namespace gossip {
namespace {

using testing::IsEmpty;
using testing::SizeIs;

struct AnswerSenderTest : testing::Test, test::ComponentRig {
  AnswerSender answers{repository};
  Link& link = connect(2);
};

TEST_F(AnswerSenderTest, YieldsToALocalWriteButNotTwiceInARow) {
  write("k");
  ASSERT_TRUE(answers.enqueue(link, {{{"k", {}}}, {}}));
  answers.begin_batch(true);
  answers.send(link);
  EXPECT_THAT(sent<FragmentPart>(link), IsEmpty());
  answers.begin_batch(true);
  answers.send(link);
  EXPECT_THAT(sent<FragmentPart>(link), SizeIs(1));
  EXPECT_FALSE(answers.has_work());
}

TEST_F(AnswerSenderTest, StopsAtTheWindowUntilAPongArrives) {
  constexpr std::size_t kRecordBytes = 8 << 10;
  Want want;
  for (std::size_t i = 0; i < 2 * PeerLimits::kAnswerWindow / kRecordBytes; ++i) {
    want.records.push_back("r" + std::to_string(i));
    ASSERT_TRUE(repository.apply({{}, {{want.records.back(), crdt::Bytes(kRecordBytes, 'x')}}}));
  }
  ASSERT_TRUE(answers.enqueue(link, want));
  while (answers.has_work()) answers.send(link);
  EXPECT_THAT(sent<Ping>(link),
              SizeIs(PeerLimits::kAnswerWindow / PeerLimits::kAnswerBytesPerPing));
  answers.on_pong(link);
  EXPECT_TRUE(answers.has_work());
  answers.cancel(link);
  EXPECT_FALSE(answers.has_work());
}

}  // namespace
}  // namespace gossip
