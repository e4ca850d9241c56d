#include "slack/base/json/exact_json.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace {

std::string rewritten_exactly(std::string_view text) {
  const auto value = slack::parse_exact_json(text);
  return value ? slack::exact_json_text(*value) : "invalid";
}

TEST(ExactJson, KeepsTheSpellingOfNumbers) {
  for (const char* text : {"1712345678.000100", "[1e3,1E+3,1.10,-0,-0.0,0,-7]", "1e-999",
                           R"({"a":{"b":[18446744073709551616,-9223372036854775809]}})"}) {
    EXPECT_EQ(rewritten_exactly(text), text);
  }
}

TEST(ExactJson, NormalizesEverythingElseLikeJsonText) {
  for (const char* text : {R"( {"b": [1, {}, [], null], "a": "\u00e9\n", "b\"": true} )",
                           R"({"twice": [1], "twice": {"x": 2}})", "\xEF\xBB\xBF[1]", "\"1.10\""}) {
    EXPECT_EQ(rewritten_exactly(text), slack::json_text(slack::parse_json(text).value()));
  }
}

TEST(ExactJson, RejectsWhatParseJsonRejects) {
  for (const char* text : {"", "007", "1.", "[1", "1 2", "1e999", "\"\xFF\""}) {
    EXPECT_EQ(rewritten_exactly(text), "invalid") << text;
  }
  const std::string deepest =
      std::string(slack::kJsonNestingMax, '[') + std::string(slack::kJsonNestingMax, ']');
  EXPECT_EQ(rewritten_exactly(deepest), deepest);
  EXPECT_EQ(rewritten_exactly("[" + deepest + "]"), "invalid");
}

}  // namespace
