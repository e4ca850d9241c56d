#include "slack/workspace/persona/input/emoji.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <sstream>

#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "tests/slack/workspace/persona/input/parsed.h"
#include "tests/support/case_count.h"
#include "tests/support/seed.h"

namespace slack::persona {
namespace {

void expect_emoji(const std::map<std::string, std::string>& cases) {
  for (const auto& [typed, code] : cases) {
    EXPECT_EQ(tests::value_or_error(parse_emoji(typed)), code) << typed;
  }
}

TEST(PersonaEmoji, IgnoresColonsCaseAndSpaceAndResolvesAliases) {
  expect_emoji({{"palm_tree", ":palm_tree:"},
                {"\u00A0:Palm_Tree:\r\n", ":palm_tree:"},
                {":thumbsup:", ":+1:"},
                {"flag-us:", ":us:"}});
}

TEST(PersonaEmoji, NamesUnicodeSequences) {
  expect_emoji({{"🌴", ":palm_tree:"},
                {"\u2764", ":heart:"},
                {"\u2764\uFE0F", ":heart:"},
                {"\u2764\uFE0E", ":heart:"},
                {"👩\u200D💻", ":female-technologist:"},
                {"🇨🇭", ":flag-ch:"},
                {"#\uFE0F\u20E3", ":hash:"},
                {"1\u20E3", ":one:"}});
}

TEST(PersonaEmoji, KeepsSkinTones) {
  expect_emoji({{"👍🏻", ":+1::skin-tone-2:"},
                {"thumbsup::Skin-Tone-6", ":+1::skin-tone-6:"},
                {"👩🏽\u200D💻", ":female-technologist::skin-tone-4:"},
                {"🫱🏻\u200D🫲🏿", ":handshake::skin-tone-2-6:"},
                {"🧑🏼\u200D🤝\u200D🧑🏼", ":people_holding_hands::skin-tone-3:"},
                {":handshake::skin-tone-3-3:", ":handshake::skin-tone-3:"}});
  EXPECT_EQ(without_skin_tone(":handshake::skin-tone-2-6:"), ":handshake:");
  EXPECT_EQ(without_skin_tone(":skin-tone-2:"), ":skin-tone-2:");
  EXPECT_EQ(without_skin_tone(""), "");
}

TEST(PersonaEmoji, AcceptsCustomNamesInAnyScript) {
  expect_emoji({{"party-parrot", ":party-parrot:"},
                {"休暇", ":休暇:"},
                {"Отпуск", ":отпуск:"},
                {"CAFÉ", ":café:"},
                {"छुट्टी", ":छुट्टी:"},
                {"2764", ":2764:"}});
}

TEST(PersonaEmoji, RefusesAnythingButOneEmoji) {
  for (const char* typed : {"", "::", "palm tree", ":a::b:", "🌴🌴", "a/b", "<!here>", "\xFF",
                            ":+1::skin-tone-7:", "👍🏻🏻🏻", "\U0001FAFF"}) {
    EXPECT_FALSE(parse_emoji(typed)) << typed;
  }
  EXPECT_TRUE(parse_emoji(std::string(100, 'a') + "::skin-tone-2-3"));
  EXPECT_FALSE(parse_emoji(std::string(kEmojiBytesMax - 1, 'a')));
}

TEST(PersonaEmoji, DefaultIsAnEmojiOnlyWithColons) {
  EXPECT_EQ(parse_pair_key(" Default ").value(), kDefaultPair);
  EXPECT_EQ(parse_pair_key(":default:").value(), ":default:");
}

TEST(PersonaEmoji, FindsEveryRowOfTheTable) {
  static constexpr const char* kRows[][2] = {
#include "slack/workspace/persona/input/emoji_table.inc"
  };
  for (const auto& [spelling, name] : kRows) {
    std::string typed = spelling;
    if (typed.starts_with("U+")) {
      std::istringstream points(std::exchange(typed, "").substr(2));
      for (std::string digits; std::getline(points, digits, '-');) {
        append_code_point(typed, std::stoul(digits, nullptr, 16));
      }
    }
    const std::string code = std::string(":").append(name).append(":");
    expect_emoji({{typed, code}, {code, code}});
  }
}

TEST(PersonaEmoji, EveryResultIsCanonicalAndSafe) {
  const std::vector<std::string> pieces = {
      ":",     "::skin-tone-3", "-5", "thumbsup", "Я", "👩", "🏽",   "\u200D",
      "💻",    "\uFE0F",        " ",  "\n",       "<", "%",  "\xE2", "1",
      "\u20E3"};
  crdt::Rng rng(tests::seed_of(1));
  int accepted = 0;
  for (int round = 0; round < tests::case_count(5'000, 500'000); ++round) {
    std::string typed;
    for (auto left = rng.below(6); left > 0; --left) typed += pieces[rng.below(pieces.size())];
    const auto code = parse_emoji(typed);
    if (!code) continue;
    ++accepted;
    ASSERT_EQ(tests::value_or_error(parse_emoji(*code)), *code) << typed;
    ASSERT_EQ(to_valid_utf8(*code), *code) << typed;
    ASSERT_EQ(code->find_first_of(" \n<%"), std::string::npos) << typed;
  }
  EXPECT_GT(accepted, 100);
}

}  // namespace
}  // namespace slack::persona
