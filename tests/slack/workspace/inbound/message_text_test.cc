#include "slack/workspace/inbound/message_text.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/property.h"

namespace slack {
namespace {

TEST(MessageText, IsWhatAReaderSees) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"text": "*hi*", "blocks": [{"type": "rich_text", "elements": [
          {"type": "rich_text_section", "elements": [{"type": "text", "text": "hi"}]}]}]})",
       "*hi*"},
      // Slack shows the blocks in place of the text, whatever its language.
      {R"({"text": "Inhalt nicht verfügbar", "blocks": [{"type": "markdown", "text": "v2"}]})",
       "v2"},
      {R"({"text": "hi", "blocks": [{"type": "divider"}]})", "hi"},
      {R"({"text": "errors", "attachments": [{"blocks": [{"type": "table", "rows": [
          [{"type": "raw_text", "text": "a<b"}, null, {"type": "raw_number", "value": 1.5}],
          [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": [
              {"type": "text", "text": "two\nlines"}]}]},
           {"type": "raw_number", "value": 0.5, "text": "50%"}]]}]}]})",
       "errors\na&lt;b |  | 1.5\ntwo lines | 50%"},
      {R"({"attachments": [{"is_share": true, "text": "see", "message_blocks": [{"message": {
          "blocks": [{"type": "table", "rows": [[{"type": "raw_text", "text": "eu"}]]}]}}]}]})",
       "see\neu"},
      {R"({"blocks": [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": [
          {"type": "date", "timestamp": 0, "fallback": "1 Jan "},
          {"type": "color", "value": "#F405B3"}]}]}]})",
       "1 Jan #F405B3"},
      {R"({"text": "see", "files": [{"title": "a.png"}, {"title": "b.png"}]})",
       "see\na.png\nb.png"},
      {R"({"text": "see", "attachments": [{"from_url": "https://a.test", "title": "A"}]})", "see"},
      {R"({"attachments": [{"title": "Down", "fields": [{"title": "Host", "value": "db"}]}]})",
       "Down\nHost: db"},
      {R"({"attachments": [{"fallback": "Down"}]})", "Down"},
      {R"({"blocks": [{"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": [
          {"type": "text", "text": "ask "}, {"type": "user", "user_id": "U1"},
          {"type": "link", "url": "https://a.test?b&c", "text": "here"}]}]}]})",
       "ask <@U1><https://a.test?b&amp;c|here>"},
      {R"({"files": [{"title": "graph.png"}]})", "graph.png"},
      {R"({"text": 1, "blocks": "x", "attachments": [2, null]})", ""}};
  for (const auto& [message, text] : cases) {
    EXPECT_EQ(message_text(nlohmann::json::parse(message)), text);
  }
}

TEST(MessageText, LiteralTextNeverBecomesMarkup) {
  const auto holds = [](const std::string& typed, bool rich, bool in_table) {
    const char* type = in_table ? "raw_text" : rich ? "text" : "plain_text";
    const auto texts = nlohmann::json::array({{{"type", type}, {"text", "<!here>" + typed}}});
    const nlohmann::json block =
        in_table ? nlohmann::json{{"type", "table"}, {"rows", nlohmann::json::array({texts})}}
                 : nlohmann::json{{"type", "context"}, {"elements", texts}};
    const std::string markup = message_text({{"blocks", nlohmann::json::array({block})}});
    RC_ASSERT(markup.starts_with("&lt;") && markup.find_first_of("<>") == std::string::npos);
  };
  EXPECT_EQ(tests::counterexample(100, holds), "");
}

}  // namespace
}  // namespace slack
