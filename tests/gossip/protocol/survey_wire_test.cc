#include "gossip/protocol/survey_wire.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tests/support/crdt/choices.h"

namespace {

using gossip::Named;

Named drawn(tests::Choices& choices) {
  Named named;
  named.head = choices.below(1'000);
  for (int i = 0; i < 30; ++i) {
    if (choices.below(2) == 0) named.records.push_back("record/" + std::to_string(100 + i));
    if (choices.below(2) == 0) continue;
    crdt::VersionVector context{{{7}, 1 + choices.below(4)}};
    for (std::uint64_t run = 1; run < 4; ++run) {
      if (choices.below(2) == 0) context.advance({run}, 1 + choices.below(300));
    }
    named.documents.push_back({"channel/" + std::to_string(100 + i), context});
  }
  return named;
}

TEST(SurveyWire, NamesComeAsTheyWereSaidWhateverTheOtherSideHasNamed) {
  for (std::uint64_t seed = 0; seed < 500; ++seed) {
    tests::SeededChoices choices(seed);
    const Named heard = drawn(choices);
    const Named named = drawn(choices);
    const auto alone = gossip::decode_named(gossip::encode(named));
    ASSERT_TRUE(alone);
    EXPECT_EQ(*alone, named);
    const auto answer = gossip::decode_named(gossip::encode(named, heard), heard);
    ASSERT_TRUE(answer);
    EXPECT_EQ(*answer, named);
  }
}

// Each document may be like the one before, in a byte or two.
TEST(SurveyWire, ContextsThatTakeMoreMemoryThanASurveyMayAreRefused) {
  Named named;
  crdt::VersionVector context;
  for (std::uint64_t run = 1; run <= 1'000; ++run) context.advance({run}, 1);
  while (gossip::entries_of(named) + 1'000 <= gossip::kEntriesMax) {
    named.documents.push_back({"channel/" + std::to_string(100 + named.documents.size()), context});
  }
  EXPECT_TRUE(gossip::decode_named(gossip::encode(named)));
  named.documents.push_back({"channel/999", context});
  const crdt::Bytes encoded = gossip::encode(named);
  EXPECT_LT(encoded.size(), 20'000u);
  EXPECT_FALSE(gossip::decode_named(encoded));
}

TEST(SurveyWire, WhatIsCutOffOrAlteredIsRefusedOrWithinItsLimits) {
  tests::SeededChoices choices(3);
  const Named heard = drawn(choices);
  const crdt::Bytes whole = gossip::encode(drawn(choices), heard);
  for (std::size_t size = 0; size < whole.size(); ++size) {
    EXPECT_FALSE(gossip::decode_named(whole.substr(0, size), heard)) << size;
  }
  for (int i = 0; i < 5'000; ++i) {
    crdt::Bytes altered = whole;
    altered[choices.below(altered.size())] = static_cast<char>(choices.below(256));
    const auto named = gossip::decode_named(altered, heard);
    if (!named) continue;
    const auto before = [](const auto& a, const auto& b) { return a.key < b.key; };
    EXPECT_TRUE(std::is_sorted(named->documents.begin(), named->documents.end(), before));
    for (const auto& document : named->documents) EXPECT_FALSE(document.context.empty());
  }
}

}  // namespace
