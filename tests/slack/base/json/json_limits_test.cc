// The limits that keep a small JSON text from becoming a large tree.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/json/exact_json.h"
#include "tests/support/property.h"

namespace {

std::string json_array_of_zeros(std::size_t count) {
  std::string text = "[0";
  for (std::size_t i = 1; i < count; ++i) text += ",0";
  return text + ']';
}

TEST(JsonLimits, ValuesAreCountedExactly) {
  const std::string seven = R"( {"a,[": [ {}, [ ], "\",{", 1 ], "b": null} )";
  EXPECT_FALSE(slack::json_limit_exceeded(seven, 7));
  EXPECT_EQ(slack::json_limit_exceeded(seven, 6), "has more than 6 JSON values");
  EXPECT_FALSE(slack::parse_json(json_array_of_zeros(slack::kJsonValuesMax)));
}

// The library's error message would take 8 bytes for each of them.
TEST(JsonLimits, MillionsOfLineBreaksAreRefusedBeforeParsing) {
  const std::string text = R"({"lines":[)" + std::string((1 << 20) + 1, '\n') + "]}";
  EXPECT_THAT(slack::json_limit_exceeded(text).value_or(""), testing::HasSubstr("line breaks"));
  EXPECT_EQ(slack::read_json_items(text, "lines", {}), slack::JsonItems::kInvalid);
}

TEST(JsonLimits, TheValueLimitAppliesToEachItemOfAStream) {
  const std::string half = json_array_of_zeros(slack::kJsonValuesMax / 2);
  std::size_t visited = 0;
  const auto count = [&](const nlohmann::json&) { return ++visited > 0; };
  EXPECT_EQ(slack::read_json_items(R"({"lines":[)" + half + ',' + half + "]}", "lines", count),
            slack::JsonItems::kDone);
  EXPECT_EQ(visited, 2U);
}

RC_GTEST_PROP(JsonLimits, AStreamVisitsExactlyTheItems,
              (const std::vector<std::vector<int>>& numbers)) {
  nlohmann::json lines = nlohmann::json::array();
  for (const auto& item : numbers) {
    lines.push_back(item.size() % 2 == 0 ? nlohmann::json(item) : nlohmann::json{{"lines", item}});
    if (!item.empty()) lines.push_back(item.front());
  }
  const std::string text = nlohmann::json{{"a", numbers}, {"lines", lines}, {"z", numbers}}.dump();
  nlohmann::json visited = nlohmann::json::array();
  const auto keep = [&](const nlohmann::json& item) {
    visited.push_back(item);
    return true;
  };
  RC_ASSERT(slack::read_json_items(text, "lines", keep) == slack::JsonItems::kDone);
  RC_ASSERT(visited.dump() == lines.dump());
  RC_ASSERT(slack::read_json_items(text, "other", keep) == slack::JsonItems::kInvalid);
  RC_ASSERT(slack::read_json_items(text + ',', "lines", keep) == slack::JsonItems::kInvalid);
}

}  // namespace
