// What holds for the rendering of any Markdown. The property test and the fuzzer share it.
#pragma once

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>

#include <cstdlib>
#include <string>
#include <string_view>

#include "slack/base/text/ascii.h"
#include "slack/base/text/markdown.h"
#include "slack/base/text/utf8.h"

namespace tests {

// Returns the first tag that a section must not have, or "".
inline std::string forbidden_tag_in(std::string_view html, bool exported) {
  constexpr std::string_view kPlain =
      " p h3 h4 h5 h6 ul ol li blockquote pre code em strong del a table thead tbody tr th td ";
  for (std::size_t at = html.find('<'); at != html.npos; at = html.find('<', at + 1)) {
    const std::string tag = slack::to_lower(html.substr(at + 1, html.find('>', at) - at - 1));
    bool allowed = kPlain.contains(' ' + tag.substr(tag.starts_with('/') ? 1 : 0) + ' ') ||
                   tag == "br /" || tag == "hr /" ||
                   (exported && (tag == "!-- end list --" || tag.starts_with("a href=\"ftp:")));
    for (const std::string_view start :
         {"a href=\"http:", "a href=\"https:", "a href=\"mailto:", "code class=\"language-",
          "ol start=\"", "th align=\"", "td align=\""}) {
      allowed =
          allowed || (tag.starts_with(start) && tag.find('"', start.size()) + 1 == tag.size());
    }
    if (!allowed) return '<' + tag + '>';
  }
  return {};
}

// Renders as a viewer like GitHub's does, but one that passes HTML and every link through.
inline std::string html_of_trusting_viewer(const std::string& markdown) {
  cmark_gfm_core_extensions_ensure_registered();
  cmark_parser* parser = cmark_parser_new(CMARK_OPT_UNSAFE);
  for (const char* name : {"autolink", "strikethrough", "table"})
    cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension(name));
  cmark_parser_feed(parser, markdown.data(), markdown.size());
  cmark_node* tree = cmark_parser_finish(parser);
  char* rendered = cmark_render_html(tree, CMARK_OPT_UNSAFE, nullptr);
  std::string html = rendered;
  std::free(rendered);
  cmark_node_free(tree);
  cmark_parser_free(parser);
  return html;
}

// Describes the first law that rendering `markdown` breaks. Empty if all hold.
inline std::string broken_markdown_law(std::string_view markdown) {
  const std::string html = slack::markdown_to_html(markdown);
  if (slack::to_valid_utf8(html) != html) return "the HTML is not UTF-8";
  if (const std::string tag = forbidden_tag_in(html, false); !tag.empty())
    return "the HTML has " + tag;

  constexpr std::string_view kBefore = "<h2>Cause</h2>\n";
  constexpr std::string_view kAfter = "<h2>Lessons</h2>\n";
  const std::string document = html_of_trusting_viewer(
      "## Cause\n\n" + slack::contained_markdown(markdown) + "\n## Lessons\n");
  if (!document.starts_with(kBefore) || !document.ends_with(kAfter))
    return "the export changes the headings around it";
  const std::string tag = forbidden_tag_in(
      document.substr(kBefore.size(), document.size() - kBefore.size() - kAfter.size()), true);
  return tag.empty() ? "" : "the export has " + tag;
}

}  // namespace tests
