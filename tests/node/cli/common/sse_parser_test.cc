#include "node/cli/common/sse_parser.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>

#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace {

using node::cli::SseEvent;
using node::cli::SseParser;
using testing::ElementsAre;

TEST(SseParser, FollowsTheStandard) {
  SseParser parser("0");
  EXPECT_THAT(parser
                  .parse("\xEF\xBB\xBF"
                         "event: set\r\n: comment\rdata:a\ndata:  b\nretry: 1\n\ndata\n\n")
                  .value(),
              ElementsAre(SseEvent{"set", "a\n b"}, SseEvent{"message", ""}));
  EXPECT_EQ(parser.last_id(), "0");
  EXPECT_THAT(parser.parse("event: no data\nid: 1\n\nid: 2\ndata: incomplete\n").value(),
              ElementsAre());
  EXPECT_EQ(parser.last_id(), "1");
}

TEST(SseParser, TheResultDoesNotDependOnHowBytesAreSplit) {
  constexpr std::array kTokens = {
      "\n", "\r", "\r\n", "\n\n", "data", "data: ", "id:", "event:", ":", " ", "x", "\xEF\xBB\xBF"};
  crdt::Rng rng(tests::seed_of(1));
  for (std::uint64_t i = 0; i < tests::kLawCases; ++i) {
    std::string text;
    for (std::uint64_t left = rng.below(40); left > 0; --left) {
      text += kTokens.at(rng.below(kTokens.size()));
    }
    SseParser split;
    std::vector<SseEvent> events;
    for (std::size_t at = 0, size = 0; at < text.size(); at += size) {
      size = rng.below(5);
      const std::vector<SseEvent> more = split.parse(text.substr(at, size)).value();
      events.insert(events.end(), more.begin(), more.end());
    }
    SseParser whole;
    ASSERT_EQ(events, whole.parse(text).value()) << text;
    ASSERT_EQ(split.last_id(), whole.last_id()) << text;
  }
}

TEST(SseParser, RefusesAnEndlessEvent) {
  const std::string line = "data:" + std::string(SseParser::kEventBytesMax / 2, 'x') + "\n";
  SseParser parser;
  ASSERT_TRUE(parser.parse(line));
  EXPECT_THAT(parser.parse(line).error().message, testing::HasSubstr("longer than"));
}

}  // namespace
