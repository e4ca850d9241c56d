#include "slack/base/json/value_reader.h"

#include <gtest/gtest.h>

#include <functional>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_file.h"

namespace slack {
namespace {

std::string reader_error(std::string_view text, const std::function<void(ValueReader&)>& read) {
  const nlohmann::json json = nlohmann::json::parse(text);
  std::optional<crdt::Error> error;
  ValueReader root(json, error);
  read(root);
  return error ? error->message : "";
}

TEST(ValueReader, NamesTheNearestKeyAndListsAll) {
  const auto read = [](ValueReader& root) { root["a"].expect_keys({"listen", "file"}); };
  EXPECT_EQ(reader_error(R"({"a": {"lisen": 1}})", read),
            "$.a.lisen: unknown key; did you mean \"listen\"? The keys are listen, file");
  EXPECT_EQ(reader_error(R"({"a": {"z\n": 1}})", read),
            "$.a.z\\n: unknown key; the keys are listen, file");
  EXPECT_EQ(reader_error(R"({"a": [1]})", read), "$.a: expected an object, found an array");
  EXPECT_EQ(reader_error(R"({"a": null})", read), "");
}

TEST(ValueReader, DoesNotReadAHugeNumberAsANegativeOne) {
  EXPECT_EQ(reader_error("18446744073709551615",
                         [](ValueReader& root) { EXPECT_EQ(root.integer(-5, 5), -5); }),
            "$: expected a whole number from -5 to 5; 18446744073709551615 is out of range");
}

TEST(ValueReader, RefusesNullAsASetting) {
  const auto read = [](ValueReader& root) { EXPECT_EQ(root.object("a").text_or("b", ""), ""); };
  EXPECT_EQ(reader_error(R"({"a": null})", read), "$.a: expected an object, found null");
  EXPECT_EQ(reader_error(R"({"a": {"b": null}})", read), "$.a.b: expected a string, found null");
  EXPECT_EQ(reader_error("{}", read), "");
}

TEST(JsonFile, FindsARepeatedKeyInsideArrays) {
  constexpr std::string_view kText = R"({"a": [1, [], {"b": {}, "c": 1, "c": 2}]})";
  EXPECT_EQ(parse_json_file(kText).error().message, "line 1: $.a[2].c: the key appears twice");
  EXPECT_EQ(parse_json_file(kText, RepeatedKeys::kKeepLastInArrays).value()["a"][2]["c"], 2);
  EXPECT_FALSE(parse_json_file(R"({"a": [], "a": []})", RepeatedKeys::kKeepLastInArrays));
}

}  // namespace
}  // namespace slack
