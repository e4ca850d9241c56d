#include "slack/base/text/markdown.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/slack/base/text/markdown_laws.h"
#include "tests/support/property.h"

namespace slack::markdown_cases {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

// The export shows the same as the console.
void expect_html(const std::vector<std::pair<std::string, std::string>>& cases) {
  for (const auto& [markdown, html] : cases) {
    EXPECT_EQ(markdown_to_html(markdown), html) << markdown;
    EXPECT_EQ(tests::html_of_trusting_viewer(contained_markdown(markdown)), html) << markdown;
    EXPECT_EQ(tests::broken_markdown_law(markdown), "") << markdown;
  }
}

std::string times(int count, const std::string& text) {
  std::string out;
  for (int i = 0; i < count; ++i) out += text;
  return out;
}

TEST(Markdown, RendersCommonMarkWithGitHubsAdditions) {
  expect_html(
      {{"", ""},
       {"**a** ~~b~~ `c`\nd", "<p><strong>a</strong> <del>b</del> <code>c</code><br />\nd</p>\n"},
       {"1. a\n2. b", "<ol>\n<li>a</li>\n<li>b</li>\n</ol>\n"},
       {"see https://a.example.",
        "<p>see <a href=\"https://a.example\">https://a.example</a>.</p>\n"},
       {"|a|\n|-|\n|b|",
        "<table>\n<thead>\n<tr>\n<th>a</th>\n</tr>\n</thead>\n<tbody>\n<tr>\n<td>b</td>\n"
        "</tr>\n</tbody>\n</table>\n"}});
}

TEST(Markdown, KeepsHtmlAsText) {
  expect_html({{"a <b onclick=x>c</b>", "<p>a &lt;b onclick=x&gt;c&lt;/b&gt;</p>\n"},
               {"<script>\nx", "<pre><code>&lt;script&gt;\nx\n</code></pre>\n"},
               {"<!-- hidden", "<pre><code>&lt;!-- hidden\n</code></pre>\n"}});
}

TEST(Markdown, LinksOnlyToTheWebAndMailAndLoadsNoPicture) {
  expect_html({{"[a](javascript:x)", "<p>a (javascript:x)</p>\n"},
               {"[a](JaVa&#83;cript:x)", "<p>a (JaVaScript:x)</p>\n"},
               {"<javascript:x>", "<p>javascript:x</p>\n"},
               {"[a][b]\n\n[b]: data:text/html,x", "<p>a (data:text/html,x)</p>\n"},
               {"[a](//b.example)", "<p>a (//b.example)</p>\n"},
               {"[a](mailto:b@c.example 'd')", "<p><a href=\"mailto:b@c.example\">a</a></p>\n"},
               {"![a](https://b.example)", "<p><a href=\"https://b.example\">a</a></p>\n"},
               {"[![a](http://b)](http://c)", "<p><a href=\"http://c\">a (http://b)</a></p>\n"}});
}

TEST(Markdown, StaysWithinItsSection) {
  expect_html({{"# a\n#### b", "<h3>a</h3>\n<h4>b</h4>\n"},
               {"a\n===\nb\n---", "<h3>a</h3>\n<h3>b</h3>\n"},
               {"```sh\nls", "<pre><code class=\"language-sh\">ls\n</code></pre>\n"}});
}

TEST(Markdown, ExportsWhatTheLibraryCannotEscapeAsCode) {
  for (const std::string text : {"~~~a&#10;~~~&#10;```&#10;<script>\nb\n~~~",
                                 "[http://a&gt;&lt;script&gt;](http://a&gt;&lt;script&gt;)"}) {
    EXPECT_EQ(tests::broken_markdown_law(text), "") << text;
    EXPECT_THAT(contained_markdown(text), HasSubstr("```\n" + text + "\n```"));
  }
}

TEST(Markdown, ShowsTextThatWouldGrowTooMuchAsCode) {
  for (const std::string& text :
       {times(5000, "> ") + 'a', times(300, "|a") + '\n' + times(300, "|-") + times(300, "\nb"),
        times(500, "[a] ") + "\n\n[a]: http://" + times(500, "b")}) {
    EXPECT_THAT(markdown_to_html(text), StartsWith("<pre><code>"));
    EXPECT_EQ(contained_markdown(text), "```\n" + text + "\n```\n");
  }
  EXPECT_THAT(markdown_to_html("|a|b|c|d|\n|-|-|-|-|" + times(900, "\n|1|2|3|4|")),
              StartsWith("<table>"));
}

TEST(Markdown, LawsHoldForAnyMixOfPieces) {
  const std::vector<std::string> pieces{"a",
                                        " ",
                                        "\n",
                                        "\n\n",
                                        "\r",
                                        "\t",
                                        "    ",
                                        "# ",
                                        "===",
                                        "---",
                                        "- ",
                                        "1. ",
                                        "> ",
                                        "```",
                                        "~~~",
                                        "`",
                                        "*",
                                        "_",
                                        "~~",
                                        "|",
                                        "|-|-|\n",
                                        "\\",
                                        "[",
                                        "]",
                                        "](",
                                        ")",
                                        "![",
                                        "[a]: ",
                                        "<",
                                        ">",
                                        "\"",
                                        "<b>",
                                        "<!--",
                                        "<pre>",
                                        "http://a.b",
                                        "www.a.b",
                                        "ftp://a.b",
                                        "javascript:",
                                        "a@b.c",
                                        "&#10;",
                                        "&#13;",
                                        "&lt;",
                                        "&gt;",
                                        "&#96;",
                                        "é",
                                        "\xFF",
                                        std::string(1, '\0')};
  EXPECT_EQ("", tests::counterexample(3000, [&] {
              std::string text;
              for (int count = *rc::gen::resize(100, rc::gen::inRange(1, 16)); count > 0; --count)
                text += *rc::gen::elementOf(pieces);
              RC_LOG() << text;
              RC_ASSERT(tests::broken_markdown_law(text) == "");
            }));
}

}  // namespace
}  // namespace slack::markdown_cases
