#include "slack/workspace/inbound/message_text.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/property.h"

namespace slack {
namespace {

TEST(MessageText, IsWhatAReaderSees) {
  const std::pair<const char*, const char*> cases[] = {
      {R"({"text": "hi", "blocks": [{"type": "markdown", "text": "the same"}]})", "hi"},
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
  const auto holds = [](const std::string& typed, bool rich) {
    const nlohmann::json text{{"type", rich ? "text" : "plain_text"}, {"text", "<!here>" + typed}};
    const nlohmann::json block{{"type", "context"}, {"elements", nlohmann::json::array({text})}};
    const std::string markup = message_text({{"blocks", nlohmann::json::array({block})}});
    RC_ASSERT(markup.starts_with("&lt;") && markup.find_first_of("<>") == std::string::npos);
  };
  EXPECT_EQ(tests::counterexample(100, holds), "");
}

}  // namespace
}  // namespace slack
