#include "slack/base/markup/markup.h"

#include <gtest/gtest.h>

#include <string>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/utf8.h"
#include "tests/support/property.h"

namespace slack {
namespace {

std::string name_in_test(std::string_view id) {
  return id == "U1" ? "Ann *Lee*" : id == "C1" ? "ops" : "";
}

std::string any_wire_text() {
  std::string text;
  for (int count = *rc::gen::inRange(0, 12); count > 0; --count) {
    text += *rc::gen::element<std::string>(
        "<", ">", "|", "&", "&amp;", "&lt;", "@U1", "<@U1|ann>", "<#C1>", "<!channel>", "!here",
        "<!subteam^S1>", "https://a.example/", "<https://a.example/?a&amp;b|a graph>", "<tel:1>",
        " ", "\n", "\r", "\xFF", "é", "word");
  }
  return text;
}

TEST(Markup, KeepsMentionsAndLinks) {
  for (const std::string_view text :
       {"<@U1|ann> <#C1|> <!subteam^S1|@ops>", "*a* &amp; `b`\nc",
        "<https://a.example/?a=1&amp;b=2|graph> <mailto:a@b.c> <tel:123|123>"}) {
    EXPECT_EQ(to_markup(text), text);
  }
}

TEST(Markup, MakesEverythingElseInert) {
  EXPECT_EQ(to_markup("<!channel> <!here|here> <!date^1^{date}|May 1>"), "@channel @here May 1");
  EXPECT_EQ(to_markup("<javascript:alert(1)|x> <ftp://a|b>"),
            "&lt;javascript:alert(1)|x&gt; b (ftp://a)");
  EXPECT_EQ(to_markup("a < b & <<@U1> >"), "a &lt; b &amp; &lt;<@U1> &gt;");
  EXPECT_EQ(to_markup("a\r\nb\tc\xFF<@U1|a\nb>"), "a\nb c\uFFFD<@U1|a b>");
}

TEST(Markup, ConvertsPlainText) {
  EXPECT_EQ(markup_from_plain("@U012AB3CD, #C012AB3CD & @S012AB3CD <!channel> a@U012AB3CD"),
            "<@U012AB3CD>, <#C012AB3CD> &amp; <!subteam^S012AB3CD> &lt;!channel&gt; a@U012AB3CD");
  EXPECT_EQ(markup_from_plain("(see https://a.example/?a=1&b=2). https://a.example/x_(y) http://"),
            "(see <https://a.example/?a=1&amp;b=2>). <https://a.example/x_(y)> http://");
}

TEST(Markup, RestoresReferencesThatWereNotEdited) {
  const std::string previous =
      "<@U1|ann> <@U2|ann> <https://a.example|graph> <http://db.example|db.example>";
  EXPECT_EQ(markup_from_plain(plain_text(previous), previous), previous);
  EXPECT_EQ(markup_from_plain("@anna, @ann.lee and @ann.", previous),
            "@anna, @ann.lee and <@U1|ann>.");
  EXPECT_EQ(markup_from_plain("https://a.example/b", "<https://a.example/>"),
            "<https://a.example/b>");
}

TEST(Markup, RestoresAReferenceAtMostAsOftenAsItOccurred) {
  EXPECT_EQ(markup_from_plain("1 1 1", "<tel:1aaa|1>"), "<tel:1aaa|1> 1 1");
  EXPECT_EQ(markup_from_plain("@ann @ann @ann", "<@U1|ann> <@U1|ann>"), "<@U1|ann> <@U1|ann> @ann");
}

TEST(Markup, ShortensWithoutBreakingReferences) {
  const std::string link = "<https://a.example/long/path|graph>";
  EXPECT_EQ(shown_length("a &amp; " + link), 9U);
  EXPECT_EQ(shorten("see " + link, 9, 100), "see " + link);
  EXPECT_EQ(shorten("see " + link, 8, 100), "see <https://a.example/long/path|gra>…");
  EXPECT_EQ(shorten("see " + link, 100, 20), "see graph");
  EXPECT_EQ(shorten("<https://a.example/long>", 10, 100), "<https://a.example/long|https://a>…");
  EXPECT_EQ(shorten("ask <@U1|ann> now", 7, 100), "ask …");
  EXPECT_EQ(shorten("a&amp;bc", 100, 6), "a…");
  EXPECT_EQ(shorten("🔥🔥", 1, 1), "…");
}

TEST(Markup, ConvertsToMarkdown) {
  EXPECT_EQ(to_markdown("<@U1> in <#C1>, <@U2|bob>", name_in_test), "Ann \\*Lee\\* in #ops, @bob");
  EXPECT_EQ(to_markdown("see!<https://a.example/(x)?a&amp;b|a [b]>", name_in_test),
            "see\\![a \\[b\\]](https://a.example/%28x%29?a&b)");
  EXPECT_EQ(to_markdown("# a|b\n&lt;i&gt; _x_ max_conns `c`", name_in_test),
            "\\# a\\|b<br>\\<i\\> \\_x\\_ max_conns \\`c\\`");
  EXPECT_EQ(to_markdown("    1. a  ", name_in_test), "1\\. a");
  EXPECT_EQ(to_markdown("- a", name_in_test), "\\- a");
  EXPECT_EQ(to_named_text("<@U1> &amp; <@U2> <https://a.example|b>", name_in_test),
            "@Ann *Lee* & @U2 b (https://a.example)");
}

TEST(Markup, StaysMarkupThroughEveryFunction) {
  EXPECT_EQ(
      "", tests::counterexample(1000, [] {
        const std::string wire = any_wire_text();
        const std::string markup = to_markup(wire);
        RC_ASSERT(to_markup(markup) == markup);
        RC_ASSERT(to_valid_utf8(markup) == markup);
        RC_ASSERT(!markup.contains("<!channel") && !markup.contains("<!here"));

        const auto shown_max = *rc::gen::inRange<std::size_t>(1, 40);
        const auto chars_max = *rc::gen::inRange<std::size_t>(1, 90);
        const std::string shorter = shorten(markup, shown_max, chars_max);
        RC_ASSERT(to_markup(shorter) == shorter);
        RC_ASSERT(shown_length(shorter) <= shown_max && utf8_length(shorter) <= chars_max);
        if (shown_length(markup) <= shown_max && utf8_length(markup) <= chars_max)
          RC_ASSERT(shorter == markup);

        RC_ASSERT(plain_text(markup_from_plain(plain_text(markup), markup)) == plain_text(markup));
        RC_ASSERT(to_named_text(markup, {}) == plain_text(markup));
      }));
}

}  // namespace
}  // namespace slack
