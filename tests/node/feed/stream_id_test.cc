#include "node/feed/stream_id.h"

#include <gtest/gtest.h>

#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace {

TEST(StreamId, SurvivesFormattingAndParsing) {
  crdt::Rng rng(tests::seed_of(1));
  for (std::uint64_t i = 0; i < tests::kLawCases; ++i) {
    const node::StreamId id{{{rng.next() >> rng.below(64)}, rng.next() >> rng.below(64)},
                            static_cast<std::uint32_t>(rng.next())};
    std::string text = to_string(id);
    ASSERT_EQ(node::parse_stream_id(text), id) << text;
    text.insert(rng.below(text.size() + 1), 1, "-+ x\n"[rng.below(5)]);
    ASSERT_EQ(node::parse_stream_id(text), std::nullopt) << text;
  }
}

TEST(StreamId, RejectsMissingAndOversizedNumbers) {
  for (const char* text :
       {"", "1", "1-2", "--", "1--3", "1-2-", "10000000000000000-1-1", "1-1-100000000"}) {
    EXPECT_EQ(node::parse_stream_id(text), std::nullopt) << text;
  }
}

}  // namespace
