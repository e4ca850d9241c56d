// The sketch finds the difference of two sets, at a cost that depends only on that difference.
#include "crdt/base/set_sketch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>

#include "crdt/base/rng.h"
#include "tests/support/seed.h"

namespace {

using crdt::SetDecoder;
using crdt::SymbolForm;
using crdt::SymbolSource;

struct Sets {
  std::set<std::uint64_t> theirs;
  std::set<std::uint64_t> ours;
};

// The items are self-checked, so they suit both symbol forms.
Sets draw_sets(crdt::Rng& rng, std::size_t common, std::size_t theirs, std::size_t ours) {
  Sets sets;
  const auto draw = [&rng] { return crdt::self_checked(rng.next()); };
  for (std::size_t i = 0; i < common; ++i) {
    const std::uint64_t item = draw();
    sets.theirs.insert(item);
    sets.ours.insert(item);
  }
  while (sets.theirs.size() < common + theirs) sets.theirs.insert(draw());
  while (sets.ours.size() < common + ours) sets.ours.insert(draw());
  return sets;
}

struct Cost {
  std::size_t symbols = 0;
  std::size_t bytes = 0;
};

// Sends encoded symbols in batches until the decoder is done, and checks the result.
Cost expect_difference_decoded(const Sets& sets, std::size_t symbols_at_a_time, SymbolForm form) {
  SymbolSource source({sets.theirs.begin(), sets.theirs.end()});
  SetDecoder decoder({sets.ours.begin(), sets.ours.end()}, form);
  Cost cost;
  while (!decoder.done()) {
    const crdt::Bytes bytes = encode(source.next(symbols_at_a_time), form);
    cost.bytes += bytes.size();
    const auto symbols = crdt::decode_symbols(bytes, form);
    EXPECT_TRUE(symbols);
    decoder.take(*symbols);
    if (decoder.symbols() > 100 + 4 * (sets.theirs.size() + sets.ours.size())) break;
  }
  EXPECT_TRUE(decoder.done());
  cost.symbols = decoder.symbols();
  std::set<std::uint64_t> difference;
  std::set_difference(sets.theirs.begin(), sets.theirs.end(), sets.ours.begin(), sets.ours.end(),
                      std::inserter(difference, difference.end()));
  EXPECT_EQ(decoder.only_theirs(), difference);
  difference.clear();
  std::set_difference(sets.ours.begin(), sets.ours.end(), sets.theirs.begin(), sets.theirs.end(),
                      std::inserter(difference, difference.end()));
  EXPECT_EQ(decoder.only_ours(), difference);
  return cost;
}

class SetSketchForms : public testing::TestWithParam<SymbolForm> {};
INSTANTIATE_TEST_SUITE_P(SetSketch, SetSketchForms,
                         testing::Values(SymbolForm::kCounted, SymbolForm::kBare));

TEST_P(SetSketchForms, DecodesTheDifferenceOfRandomSets) {
  crdt::Rng rng(tests::seed_of(1));
  for (int round = 0; round < 500; ++round) {
    const Sets sets = draw_sets(rng, rng.below(60), rng.below(30), rng.below(30));
    expect_difference_decoded(sets, 1 + rng.below(8), GetParam());
  }
}

TEST_P(SetSketchForms, EqualSetsNeedOneSymbol) {
  crdt::Rng rng(tests::seed_of(2));
  EXPECT_EQ(expect_difference_decoded(draw_sets(rng, 1'000, 0, 0), 1, GetParam()).symbols, 1u);
  EXPECT_EQ(expect_difference_decoded(Sets{}, 1, GetParam()).symbols, 1u);
}

// A document that differs contributes one item to each side.
TEST_P(SetSketchForms, AHundredOfAHundredThousandDifferingDocumentsCostAFewKilobytes) {
  crdt::Rng rng(tests::seed_of(3));
  std::size_t most = 0;
  for (int round = 0; round < 5; ++round) {
    const Cost cost = expect_difference_decoded(draw_sets(rng, 99'900, 100, 100), 16, GetParam());
    EXPECT_LT(cost.symbols, 400u);  // Fewer than two per item.
    most = std::max(most, cost.bytes);
  }
  EXPECT_LE(most, GetParam() == SymbolForm::kBare ? 3'200u : 6'000u);
  RecordProperty("bytes_max", static_cast<int>(most));
}

TEST_P(SetSketchForms, DecodesTheLargestDifferenceOfAReconciliation) {
  crdt::Rng rng(tests::seed_of(5));
  const Sets sets = draw_sets(rng, 20'000, 2'048, 2'048);
  EXPECT_LT(expect_difference_decoded(sets, 512, GetParam()).symbols, 9'216u);
}

TEST(SetSketch, RejectsTruncatedOrTooManySymbols) {
  const crdt::Bytes bytes = encode(SymbolSource({1, 2, 3}).next(4));
  for (std::size_t size = 1; size < bytes.size(); ++size) {
    const auto symbols = crdt::decode_symbols(bytes.substr(0, size));
    EXPECT_LT(symbols ? symbols->size() : 0, 4u);
  }
  EXPECT_FALSE(crdt::decode_symbols(encode(SymbolSource({1}).next(crdt::kSymbolsMax + 1))));
}

// A faulty peer can cause a wrong difference, but not an endless loop.
TEST_P(SetSketchForms, DecodingTerminatesOnInvalidSymbols) {
  crdt::Rng rng(tests::seed_of(4));
  for (int round = 0; round < 200; ++round) {
    SetDecoder decoder({1, 2, 3}, GetParam());
    std::vector<crdt::CodedSymbol> symbols(20);
    SymbolSource source({crdt::self_checked(rng.next()), crdt::self_checked(rng.next())});
    symbols = source.next(20);
    for (crdt::CodedSymbol& symbol : symbols) {
      if (rng.below(3) == 0) symbol = symbols[rng.below(20)];
    }
    decoder.take(symbols);
    EXPECT_LE(decoder.only_theirs().size(), 40u);
  }
}

}  // namespace
