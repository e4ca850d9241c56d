// Files that people edit may be JSON or YAML, in UTF-8 or UTF-16.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "slack/base/json/json_file.h"
#include "tests/support/property.h"

namespace slack {
namespace {

using testing::HasSubstr;

std::string yaml_error(const std::string& text) {
  const auto parsed = parse_edited_file(text);
  return parsed ? "accepted" : parsed.error().message;
}

TEST(EditedFile, YamlMeansWhatItsJsonWould) {
  const std::string text =
      "---\r\n# A comment\r\nbase: &base {on: yes, id: 007, n: -1.5, none: ~}\r\n"
      "copy:\r\n  <<: *base\r\n  n: '2'\r\nlist: [1, TRUE, 'null']\r\ntext: |\r\n  a\r\n  b\r\n";
  const nlohmann::json expected = nlohmann::json::parse(R"({
      "base": {"on": "yes", "id": "007", "n": -1.5, "none": null},
      "copy": {"on": "yes", "id": "007", "n": "2", "none": null},
      "list": [1, true, "null"], "text": "a\nb\n"})");
  std::string utf16 = "\xFF\xFE";
  for (const char c : text) utf16.append({c, '\0'});
  for (const std::string& bytes : {text, "\xEF\xBB\xBF" + text, utf16}) {
    EXPECT_EQ(parse_edited_file(bytes).value(), expected);
  }
}

TEST(EditedFile, AMistakeInYamlIsLocatedAndExplained) {
  const std::pair<const char*, const char*> cases[] = {
      {"a:\n  - b: 1\n    b: 2\n", "line 3, column 5: $.a[0].b: the key appears twice"},
      {"a:\n\tb: 1\n", "line 2, column 1: invalid YAML: indent with spaces, not tabs"},
      {"channel: #ops\n", "put quotes around this value"},
      {"host: *.example.com\n", "put quotes around a value that starts with *"},
      {"status: !red\n", "put quotes around a value that starts with !"},
      {"a: 1\n---\nb: 2\n", "expected one YAML document"},
      {"# nothing\n", "the file is empty"}};
  for (const auto& [text, error] : cases) EXPECT_THAT(yaml_error(text), HasSubstr(error));
}

TEST(EditedFile, ASmallYamlFileCannotBecomeALargeValue) {
  std::string bomb = "k0: &k0 [" + std::string(1000, 'x') + "]\n";
  for (int i = 1; i < 28; ++i) {
    const std::string name = "k" + std::to_string(i);
    const std::string last = "*k" + std::to_string(i - 1);
    bomb.append(name).append(": &").append(name).append(" [").append(last).append(", ");
    bomb.append(last).append("]\n");
  }
  EXPECT_THAT(yaml_error(bomb), HasSubstr("expand to over 1 MiB"));
  EXPECT_THAT(yaml_error("a: " + std::string(1000, '[')), HasSubstr("nested more than"));
}

TEST(EditedFile, JsonValuesInYamlKeepTheirMeaning) {
  const auto holds = [](const std::map<std::string, std::vector<std::string>>& texts,
                        const std::vector<int>& numbers) {
    const std::string flow = nlohmann::json{{"texts", texts}, {"numbers", numbers}}.dump(
        -1, ' ', false, nlohmann::json::error_handler_t::ignore);
    const auto printable = [](char c) { return c >= ' ' && c < 0x7F ? c : '?'; };
    std::string ascii;
    std::ranges::transform(flow, std::back_inserter(ascii), printable);
    const auto as_json = parse_json_file(ascii);
    const auto as_yaml = parse_edited_file("value: " + ascii);
    RC_ASSERT(as_json.has_value() == as_yaml.has_value());
    if (as_json) RC_ASSERT(as_yaml->at("value").dump() == as_json->dump());
  };
  EXPECT_EQ(tests::counterexample(100, holds), "");
}

}  // namespace
}  // namespace slack
