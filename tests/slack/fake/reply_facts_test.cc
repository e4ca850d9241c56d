#include "slack/fake/reply_facts.h"

#include <gtest/gtest.h>

#include "slack/base/markup/reply_phrases.h"

namespace slack::fake {
namespace {

TEST(ReplyFacts, IncludeTheTotalOfAList) {
  EXPECT_EQ(read_reply(std::string("*1 ") + phrase::kTask + phrase::kOfTotal + "12").tasks_known,
            12U);
  EXPECT_EQ(
      read_reply(std::string("*3 ") + phrase::kTask + 's' + phrase::kOfTotal + '4').tasks_known,
      4U);
  EXPECT_EQ(read_reply("{}").tasks_known, std::nullopt);
}

TEST(ReplyFacts, IncludeAnUnknownNumberOnlyIfItHasNoSuffix) {
  EXPECT_EQ(read_reply(std::string(phrase::kNoSuchTask) + "17 ").unknown_number, 17U);
  EXPECT_EQ(read_reply(std::string(phrase::kNoSuchTask) + "17b ").unknown_number, std::nullopt);
}

TEST(ReplyFacts, IncludeTheWinnerOfATie) {
  EXPECT_EQ(read_reply(std::string(phrase::kSameSecond) + phrase::kKept + "!red").tie_winner,
            "!red");
  EXPECT_EQ(read_reply(std::string(phrase::kKept) + "!red").tie_winner, std::nullopt);
}

TEST(ReplyFacts, DistinguishAReadOnlyPeerFromOtherRefusals) {
  for (const std::string_view refusal : phrase::kRefusals) {
    EXPECT_EQ(read_reply(refusal).kind, ReplyKind::kRefused);
    EXPECT_EQ(read_reply(refusal).read_only, refusal == phrase::kReadOnly);
  }
}

}  // namespace
}  // namespace slack::fake
