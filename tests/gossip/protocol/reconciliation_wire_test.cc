#include "gossip/protocol/reconciliation_wire.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tests/support/crdt/choices.h"

namespace {

using gossip::ItemList;

ItemList drawn(tests::Choices& choices) {
  ItemList named;
  named.head = choices.below(1'000);
  for (int i = 0; i < 30; ++i) {
    if (choices.below(2) == 0) named.records.push_back("record/" + std::to_string(100 + i));
    if (choices.below(2) == 0) continue;
    crdt::VersionVector version{{{7}, 1 + choices.below(4)}};
    for (std::uint64_t epoch = 1; epoch < 4; ++epoch) {
      if (choices.below(2) == 0) version.advance({epoch}, 1 + choices.below(300));
    }
    named.documents.push_back({"channel/" + std::to_string(100 + i), version});
  }
  return named;
}

TEST(ReconciliationWire, ItemsRoundTripRelativeToAnyReceivedList) {
  for (std::uint64_t seed = 0; seed < 500; ++seed) {
    tests::SeededChoices choices(seed);
    const ItemList incoming = drawn(choices);
    const ItemList named = drawn(choices);
    const auto alone = gossip::decode_item_list(gossip::encode(named));
    ASSERT_TRUE(alone);
    EXPECT_EQ(*alone, named);
    const auto answer = gossip::decode_item_list(gossip::encode(named, incoming), incoming);
    ASSERT_TRUE(answer);
    EXPECT_EQ(*answer, named);
  }
}

// A document can repeat the previous version vector in a byte or two, so the size of the message
// does not bound the memory.
TEST(ReconciliationWire, RefusesVersionVectorsThatExceedTheMemoryLimit) {
  ItemList named;
  crdt::VersionVector version;
  for (std::uint64_t epoch = 1; epoch <= 1'000; ++epoch) version.advance({epoch}, 1);
  while (gossip::entries_of(named) + 1'000 <= gossip::kEntriesMax) {
    named.documents.push_back({"channel/" + std::to_string(100 + named.documents.size()), version});
  }
  EXPECT_TRUE(gossip::decode_item_list(gossip::encode(named)));
  named.documents.push_back({"channel/999", version});
  const crdt::Bytes encoded = gossip::encode(named);
  EXPECT_LT(encoded.size(), 20'000u);
  EXPECT_FALSE(gossip::decode_item_list(encoded));
}

TEST(ReconciliationWire, TruncatedOrAlteredInputIsRefusedOrValid) {
  tests::SeededChoices choices(3);
  const ItemList incoming = drawn(choices);
  const crdt::Bytes whole = gossip::encode(drawn(choices), incoming);
  for (std::size_t size = 0; size < whole.size(); ++size) {
    EXPECT_FALSE(gossip::decode_item_list(whole.substr(0, size), incoming)) << size;
  }
  for (int i = 0; i < 5'000; ++i) {
    crdt::Bytes altered = whole;
    altered[choices.below(altered.size())] = static_cast<char>(choices.below(256));
    const auto named = gossip::decode_item_list(altered, incoming);
    if (!named) continue;
    const auto before = [](const auto& a, const auto& b) { return a.key < b.key; };
    EXPECT_TRUE(std::is_sorted(named->documents.begin(), named->documents.end(), before));
    for (const auto& document : named->documents) EXPECT_FALSE(document.version.empty());
  }
}

}  // namespace
