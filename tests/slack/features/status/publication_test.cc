#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/features/status/request_body.h"
#include "slack/features/status/site/formats.h"
#include "slack/features/status/site/html.h"
#include "slack/runtime/feature/packed.h"
#include "tests/support/case_count.h"
#include "tests/support/property.h"

namespace slack::status_page {
namespace {

std::string drawn_from(const std::vector<std::string>& pieces) {
  std::string text;
  for (const std::string& piece :
       *rc::gen::container<std::vector<std::string>>(rc::gen::elementOf(pieces)))
    text += piece;
  return text;
}

TEST(PublicTexts, NeverAddMarkupToAFile) {
  const auto property = [] {
    const std::vector<std::string> pieces{"<", ">", "&",  "\"",   "'",    "q",
                                          "é", " ", "\t", "\x1b", "\xff", "]]>"};
    const crdt::WallTime now(std::chrono::days(20'000));
    const PageSettings settings{"Status", "https://status.test", {{"api", "API"}}};
    const auto tags_for = [&](const std::string& title, const std::string& body) {
      const auto asked = parse_publish_request(json_text({{"title", title}, {"body", body}}));
      const auto update = next_update(settings, {}, asked.value().publication, now);
      RC_PRE(update.has_value());
      const std::map<std::string, PublicIncident> all{{"a", {"a", {*update}}}};
      const Snapshot page =
          take_snapshot({settings, now}, [](auto&&...) { return std::nullopt; }, all, now);
      std::string files = front_page(page, Reload::kNever) + rss_feed(page) +
                          incident_page(page, all.at("a")) + atom_feed(page);
      std::erase_if(files,
                    [](char c) { return c >= ' ' ? c != '<' && c != '>' && c != '"' : c < 0; });
      return files;
    };
    const std::string title = drawn_from(pieces);
    RC_ASSERT(tags_for(title, drawn_from(pieces)) == tags_for("a", "b"));
  };
  EXPECT_EQ(tests::counterexample(tests::kShrinkingCases, property), "");
}

TEST(PublicTexts, KeepEveryCharacterAndLinkOnlyToWhatTheyShow) {
  const auto property = [] {
    const std::string body = drawn_from(
        {"https://a.test", "http", "://", "/x", " ", "\"", "<", "&", ".", "(", ")", "é"});
    const Snapshot page = take_snapshot({}, [](auto&&...) { return std::nullopt; }, {}, {});
    std::string html = updates_html(page, {"a", {{.body = body}}});
    for (std::size_t at = 0; (at = html.find("<a href=\"http")) != html.npos;) {
      const std::size_t start = html.find('"', at) + 1;
      const std::string address = html.substr(start, html.find('"', start) - start);
      const std::string link = crdt::concat("<a href=\"", address, "\">", address, "</a>");
      RC_ASSERT(html.substr(at, link.size()) == link);
      html.replace(at, link.size(), address);
    }
    RC_ASSERT(html.contains("\"auto\">" + escape_xml(body) + "</p>"));
  };
  EXPECT_EQ(tests::counterexample(tests::kShrinkingCases, property), "");
}

TEST(PublicUpdates, OfTheLargestSizeFitIntoOneValue) {
  const std::string wide = "\U0001F525";
  PublicUpdate update{.order = crdt::WallTime::max(), .at = crdt::WallTime::max()};
  for (std::size_t i = 0; i < kPublicTitleCharsMax; ++i) update.title += wide;
  for (std::size_t i = 0; i < kPublicBodyCharsMax; ++i) update.body += wide;
  for (std::size_t i = 0; i < kComponentsMax; ++i)
    update.components[std::string(29, 'c') + std::to_string(100 + i)] = Health::kMajorOutage;
  EXPECT_LE(pack(update).size(), crdt::kValueBytesMax);
}

TEST(PublishCommands, TakeAQuotationOfSeveralLinesAsText) {
  const auto read =
      incident::parse("publish: \"Two\nlines\": more", {.source = incident::Source::kSlashCommand});
  const auto& publish = std::get<incident::Publish>(read.at(0));
  EXPECT_EQ(publish.title, "");
  EXPECT_EQ(publish.text, "\"Two\nlines\": more");
}

// The button of a preview holds the command as text.
TEST(PublishCommands, ReadBackAsTheyWereRead) {
  const auto property = [] {
    const std::string text =
        "publish " + drawn_from({"resolved ", "api=major ", "\"", "“", "a", " ", ": ", ":", "\n",
                                 "--form ", "--after1 ", "outage ", "done 1", "&lt;", "*", "`"});
    const incident::Vocabulary person{.source = incident::Source::kSlashCommand};
    const std::vector<incident::Command> read = incident::parse(text, person);
    if (!std::holds_alternative<incident::Publish>(read.front())) return;
    RC_ASSERT((incident::parse(to_text(read.front()), person) == read));
  };
  EXPECT_EQ(tests::counterexample(30 * tests::kShrinkingCases, property), "");
}

}  // namespace
}  // namespace slack::status_page
