#include <gtest/gtest.h>

#include <algorithm>
#include <limits>

#include "crdt/base/rng.h"
#include "crdt/monoid/compose.h"
#include "crdt/monoid/distinct.h"
#include "crdt/monoid/histogram.h"
#include "crdt/monoid/numbers.h"

namespace crdt::monoid_test {
namespace {

using Pair = Product<Count, Max, Histogram>;
using FewGroups = GroupBy<Mean, 3>;
using Nested = GroupBy<Columns<Product<Count, Distinct>>, 5>;

// Adds one input to any of the monoids.
template <class M>
void feed(M& value, std::uint64_t input) {
  if constexpr (std::is_same_v<M, Count>) {
    value.add();
  } else if constexpr (std::is_same_v<M, Distinct>) {
    value.add(std::to_string(input));
  } else if constexpr (std::is_same_v<M, Histogram>) {
    value.add(input);
  } else if constexpr (requires { value.parts; }) {
    std::apply([&](auto&... part) { (feed(part, input), ...); }, value.parts);
  } else if constexpr (requires { value.columns; }) {
    value.columns.resize(std::max<std::size_t>(value.columns.size(), 1 + input % 3));
    feed(value.columns[input % 3], input);
  } else if constexpr (requires { value.groups(); }) {
    feed(value.at(std::to_string(input % 7)), input);
  } else {
    value.add(static_cast<std::int64_t>(input));
  }
}

// Draws inputs of all magnitudes, so that sums overflow and small values repeat.
std::vector<std::uint64_t> draw_inputs(Rng& rng, std::size_t count) {
  std::vector<std::uint64_t> inputs(count);
  for (std::uint64_t& input : inputs) input = rng.next() >> rng.below(64);
  return inputs;
}

template <class M>
M fold_of(const std::vector<std::uint64_t>& inputs) {
  M value;
  for (const std::uint64_t input : inputs) feed(value, input);
  return value;
}

template <class M>
M combined(M left, const M& right) {
  left.combine(right);
  return left;
}

template <class M>
class MonoidLaws : public testing::Test {};
using Monoids =
    testing::Types<Count, Sum, Min, Max, Mean, Distinct, Histogram, Pair, FewGroups, Nested>;
TYPED_TEST_SUITE(MonoidLaws, Monoids, );

TYPED_TEST(MonoidLaws, HasAnIdentityAndIsAssociativeAndCommutative) {
  Rng rng(Rng::Seed{1});
  for (int round = 0; round < 200; ++round) {
    const auto draw = [&] { return fold_of<TypeParam>(draw_inputs(rng, rng.below(12))); };
    const TypeParam a = draw();
    const TypeParam b = draw();
    const TypeParam c = draw();
    ASSERT_TRUE(combined(a, {}) == a && combined({}, a) == a) << round;
    ASSERT_TRUE(combined(a, b) == combined(b, a)) << round;
    ASSERT_TRUE(combined(combined(a, b), c) == combined(a, combined(b, c))) << round;
  }
}

TYPED_TEST(MonoidLaws, GivesTheSameBytesForAnyOrderAndGrouping) {
  Rng rng(Rng::Seed{2});
  // The last size exceeds what Distinct keeps.
  for (const std::size_t size : {0, 1, 5, 100, 8'000}) {
    std::vector<std::uint64_t> inputs = draw_inputs(rng, size);
    const Bytes expected = encode_monoid(fold_of<TypeParam>(inputs));
    for (std::size_t i = inputs.size(); i > 1; --i) std::swap(inputs[i - 1], inputs[rng.below(i)]);
    std::vector<TypeParam> parts(4);
    for (const std::uint64_t input : inputs) feed(parts[rng.below(parts.size())], input);
    TypeParam total;
    for (const TypeParam& part : parts) {
      total.combine(decode_monoid<TypeParam>(encode_monoid(part)).value());
    }
    EXPECT_EQ(encode_monoid(total), expected) << size;
    EXPECT_FALSE(decode_monoid<TypeParam>(expected.substr(0, expected.size() - 1)));
  }
}

TEST(Monoid, SummarizesNumbers) {
  const std::vector<std::uint64_t> inputs{4, static_cast<std::uint64_t>(-7), 9, 4};
  EXPECT_EQ(fold_of<Count>(inputs).value, 4U);
  EXPECT_EQ(fold_of<Sum>(inputs).value, 10);
  EXPECT_EQ(fold_of<Min>(inputs).value, -7);
  EXPECT_EQ(fold_of<Max>(inputs).value, 9);
  EXPECT_EQ(fold_of<Mean>(inputs).value(), 2.5);
  EXPECT_EQ(fold_of<Distinct>(inputs).value(), 3U);
  EXPECT_FALSE(Min().value || Mean().value() || Histogram().percentile(50));
}

TEST(Monoid, CountsDistinctValuesExactlyUpToItsLimitAndCloselyBeyond) {
  Distinct distinct;
  for (std::uint64_t i = 1; i <= 200'000; ++i) {
    feed(distinct, i);
    feed(distinct, (i + 1) / 2);
    if (i == Distinct::kHashesMax - 1) {
      EXPECT_EQ(distinct.value(), i);
    }
  }
  EXPECT_NEAR(static_cast<double>(distinct.value()), 200'000, 10'000);
}

TEST(Monoid, GivesPercentilesThatWereAddedAndAreAtMostSlightlyHigh) {
  Rng rng(Rng::Seed{3});
  std::vector<std::uint64_t> inputs = draw_inputs(rng, 5'000);
  const auto histogram = fold_of<Histogram>(inputs);
  std::ranges::sort(inputs);
  for (unsigned percent = 1; percent <= 100; ++percent) {
    const std::uint64_t exact = inputs[percent * 50 - 1];
    const std::uint64_t found = histogram.percentile(percent).value();
    EXPECT_TRUE(found >= exact && found - exact <= exact / 128) << percent;
    EXPECT_TRUE(std::ranges::binary_search(inputs, found)) << percent;
  }
}

TEST(Monoid, CombinesTheSmallestKeysBeyondTheGroupLimit) {
  GroupBy<Sum, 2> sums;
  for (const auto& [key, number] : {std::pair("b", 1), {"d", 2}, {"a", 4}, {"c", 8}, {"b", 16}}) {
    sums.at(key).add(number);
  }
  EXPECT_TRUE(sums.groups() == (GroupBy<Sum, 2>::Groups{{"c", {8}}, {"d", {2}}}));
  EXPECT_TRUE(sums.overflow() == Sum{21});
}

}  // namespace
}  // namespace crdt::monoid_test
