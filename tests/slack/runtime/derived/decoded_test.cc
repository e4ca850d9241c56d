#include "slack/runtime/derived/decoded.h"

#include <gtest/gtest.h>

#include <string>

#include "slack/fake/context.h"

namespace slack {
namespace {

std::string read_decoded_word(const crdt::Document& document) {
  const crdt::Leaf* leaf = document.winner("word");
  return leaf == nullptr ? "" : leaf->value;
}

std::string read_decoded_key(const std::string& key, const crdt::Document& document) {
  return key + ' ' + read_decoded_word(document);
}

void write_decoded_word(FeatureContext& context, const std::string& word) {
  ASSERT_TRUE(context.update("a", {}, [&](crdt::Edit& edit) { edit.write("word", word); }));
}

TEST(Decoded, SharesAValueUntilItsDocumentChanges) {
  fake::Context context;
  EXPECT_EQ(*decoded<&read_decoded_word>(context, "a"), "");
  write_decoded_word(context, "one");
  const auto first = decoded<&read_decoded_word>(context, "a");
  EXPECT_EQ(decoded<&read_decoded_word>(context, "a").shared(), first.shared());
  EXPECT_EQ(*decoded<&read_decoded_key>(context, "a"), "a one");
  EXPECT_EQ(*decoded<&read_decoded_word>(context, "b"), "");
  write_decoded_word(context, "two");
  EXPECT_EQ(*decoded<&read_decoded_word>(context, "a"), "two");
  EXPECT_EQ(*first, "one");
}

TEST(Decoded, DropsWhatHasBeenUnusedForTheLongestBeyondItsLimit) {
  DecodedValues values(10'000);
  const auto keep = [&](const std::string& key, std::size_t bytes) {
    values.keep(typeid(int), key, {std::make_shared<const int>(), 1, bytes});
  };
  const auto has = [&](const std::string& key) { return values.find(typeid(int), key, 1); };
  keep("used", 1000);
  for (int i = 0; i < 100; ++i) {
    keep(std::to_string(i), 1000);
    ASSERT_TRUE(has("used"));
    ASSERT_LE(values.bytes(), 10'000U);
  }
  EXPECT_FALSE(has("0"));
  EXPECT_TRUE(has("99"));
  EXPECT_FALSE(values.find(typeid(int), "99", 2));
  keep("large", 20'000);
  EXPECT_TRUE(has("large"));
  EXPECT_FALSE(has("used"));
}

}  // namespace
}  // namespace slack
