#include "slack/workspace/persona/input/fields.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/base/ids/slack_id.h"
#include "tests/slack/workspace/persona/input/parsed.h"

namespace slack::persona {
namespace {

using testing::HasSubstr;
using tests::value_or_error;

TEST(PersonaFields, NamesAreLimitedInCharacters) {
  std::string name;
  for (std::size_t i = 0; i < kNameCharsMax; ++i) name += "🌴";
  EXPECT_EQ(value_or_error(parse_display_name(name + " \r\n")), name);
  EXPECT_THAT(value_or_error(parse_display_name(name + "a")), HasSubstr("81 characters"));
  EXPECT_EQ(value_or_error(parse_display_name("\u3000")), "");
}

TEST(PersonaFields, NamesKeepMarkupAndRefuseControlCharacters) {
  EXPECT_EQ(value_or_error(parse_display_name("<b> & 👩\u200D💻")), "<b> & 👩\u200D💻");
  EXPECT_THAT(value_or_error(parse_display_name("a\nb")), HasSubstr("U+000A"));
  EXPECT_THAT(value_or_error(parse_display_name("a\xC2\x9B")), HasSubstr("U+009B"));
  EXPECT_THAT(value_or_error(parse_display_name("a\xFF")), HasSubstr("UTF-8"));
}

TEST(PersonaFields, EachSourceNeedsItsLevel) {
  const std::vector<std::pair<std::string, Sources>> sources = {
      {"", Sources::kWeb},
      {"https://example.com/a.png", Sources::kWeb},
      {"http://127.0.0.1:81/a", Sources::kWeb},
      {"http://[::1]/a", Sources::kWeb},
      {"s3://bucket/U1/a b.png", Sources::kOperator},
      {"muster:" + std::string(64, 'a'), Sources::kOperator},
      {"U1/a.png", Sources::kFiles}};
  for (const auto& [source, needed] : sources) {
    EXPECT_EQ(value_or_error(parse_picture_source(source, needed)), source);
    for (const Sources level : {Sources::kWeb, Sources::kOperator, Sources::kFiles}) {
      EXPECT_EQ(parse_picture_source(source, level).has_value(), level >= needed) << source;
    }
  }
}

TEST(PersonaFields, PastedUrlsAreEncoded) {
  EXPECT_EQ(value_or_error(parse_picture_source(" HTTPS://example.com/É 1%20", Sources::kWeb)),
            "https://example.com/%C3%89%201%20");
}

TEST(PersonaFields, MalformedSourcesAreRefused) {
  for (const char* source :
       {"http://example.com/a", "http://127.0.0.1.example.com/a", "http://127.0.0.1@example.com/",
        "https://", "https:/a", "https://example.com:99999/", "https://example.com/a\r\nb",
        "file:///a.png", "s3://bucket", "s3:///key", "muster:abc"}) {
    EXPECT_FALSE(parse_picture_source(source, Sources::kFiles)) << source;
  }
  EXPECT_FALSE(parse_picture_source(std::string(kSourceBytesMax + 1, 'a'), Sources::kFiles));
}

TEST(PersonaFields, IdsAreDistinguishedFromNames) {
  EXPECT_EQ(value_or_error(parse_id(" w0ann ", "UW")), "W0ANN");
  EXPECT_EQ(value_or_error(parse_id("UABCDEFGH", "UW")), "UABCDEFGH");
  for (const char* id : {"", "U", "T1", "U1/2", "Wendy"}) EXPECT_FALSE(parse_id(id, "UW")) << id;
  EXPECT_FALSE(parse_id(std::string(33, 'U'), "UW"));
}

}  // namespace
}  // namespace slack::persona
