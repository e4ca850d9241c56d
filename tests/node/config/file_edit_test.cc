#include "node/config/file_edit.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <random>

namespace {

std::string reduced_to(const std::string& text, const char* wanted) {
  const auto result = node::reduce_config_text(text, nlohmann::json::parse(wanted));
  return result ? *result : "refused";
}

TEST(ConfigFileEdit, KeepsCommentsAndLayout) {
  EXPECT_EQ(
      reduced_to("\xEF\xBB\xBF# Grüße\r\nslack:\r\n  token: t\r\n  listen: x  # ours\r\n"
                 "s3:\r\n  # Why\r\n  body: |\r\n    a\r\n# Hooks\r\nhooks:\r\n"
                 "- name: a\r\n  url: u\r\n- {name: b}\r\nadmin: {url: u, listen: y}\r\ndays: 7",
                 R"({"slack": {"listen": "x"}, "hooks": [{"name": "b"}],
                           "admin": {"listen": "y"}})"),
      "# Grüße\r\nslack:\r\n  listen: x  # ours\r\n  # Why\r\n# Hooks\r\nhooks:\r\n"
      "- {name: b}\r\nadmin: {listen: y}\r\n");
  EXPECT_EQ(reduced_to("{\n\t\"z\": 1,\n\t\"b\": [2],\n\t\"a\": 3,\n\t\"c\": {\n\t}\n}\n",
                       R"({"z": 1, "a": 3})"),
            "{\n\t\"z\": 1,\n\t\"a\": 3\n}\n");
}

TEST(ConfigFileEdit, RemovesAnAnchorOnlyWithItsAliases) {
  const std::string text = "a: &url u\nb: *url\nc: 1\n";
  EXPECT_EQ(reduced_to(text, R"({"c": 1})"), "c: 1\n");
  EXPECT_EQ(reduced_to(text, R"({"b": "u", "c": 1})"), "refused");
}

TEST(ConfigFileEdit, RemovesAnyKeysOfJson) {
  std::mt19937 random(1);
  for (int round = 0; round < 200; ++round) {
    nlohmann::json all{{"m", "é, #"}};
    nlohmann::json wanted = all;
    for (const char* path : {"/a/x", "/a/y", "/a/z/q", "/b", "/n/x", "/z"}) {
      const nlohmann::json::json_pointer place(path);
      all[place] = random() % 2 == 0 ? nlohmann::json{1, 2} : nlohmann::json("\"}ü");
      if (random() % 2 == 0) wanted[place] = all[place];
    }
    const int indent = round % 4 - 1;
    EXPECT_EQ(reduced_to(all.dump(indent), wanted.dump().c_str()), wanted.dump(indent));
  }
}

}  // namespace
