#include "slack/base/text/markdown.h"

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <mutex>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

// Renderers repeat a block's prefix on each line, a table's cells on each row, and a link's target
// for each reference to it.
constexpr int kMarkdownDepthMax = 24;
constexpr std::size_t kMarkdownCellsMax = 50'000;
constexpr std::size_t kMarkdownTargetBytesMax = 64 << 10;
constexpr int kTopHeadingLevel = 3;

using MarkdownTree = std::unique_ptr<cmark_node, decltype(&cmark_node_free)>;

// An upper bound of the number of table cells.
std::size_t markdown_cells_bound(std::string_view markdown) {
  std::size_t lines = 1;
  std::size_t columns = 0;
  std::size_t columns_max = 0;
  for (const char c : markdown) {
    if (c == '|') columns_max = std::max(columns_max, ++columns);
    if (c != '\n' && c != '\r') continue;
    ++lines;
    columns = 0;
  }
  return lines * columns_max;
}

// Returns null for text whose tables could be too large.
MarkdownTree parse_markdown(std::string_view markdown) {
  if (markdown_cells_bound(markdown) > kMarkdownCellsMax) return {nullptr, cmark_node_free};
  static std::once_flag registered;
  std::call_once(registered, cmark_gfm_core_extensions_ensure_registered);
  const std::unique_ptr<cmark_parser, decltype(&cmark_parser_free)> parser(
      cmark_parser_new(CMARK_OPT_VALIDATE_UTF8), cmark_parser_free);
  for (const char* name : {"autolink", "strikethrough", "table"}) {
    cmark_parser_attach_syntax_extension(parser.get(), cmark_find_syntax_extension(name));
  }
  cmark_parser_feed(parser.get(), markdown.data(), markdown.size());
  return {cmark_parser_finish(parser.get()), cmark_node_free};
}

cmark_node* literal_node(cmark_node_type type, const std::string& text) {
  cmark_node* node = cmark_node_new(type);
  cmark_node_set_literal(node, text.c_str());
  return node;
}

// Frees `node`. `other` takes its place and its children.
void replace_markdown_node(cmark_node* node, cmark_node* other) {
  while (cmark_node* child = cmark_node_first_child(node)) cmark_node_append_child(other, child);
  cmark_node_replace(node, other);
  cmark_node_free(node);
}

std::string link_scheme(cmark_node* node) {
  const std::string_view url = cmark_node_get_url(node);
  return to_lower(url.substr(0, url.find(':') + 1));
}

bool has_safe_scheme(cmark_node* node) {
  const std::string scheme = link_scheme(node);
  return scheme == "http:" || scheme == "https:" || scheme == "mailto:";
}

bool is_markdown_link(cmark_node* node) {
  const cmark_node_type type = cmark_node_get_type(node);
  return type == CMARK_NODE_LINK || type == CMARK_NODE_IMAGE;
}

// A link that cannot work, or that is inside another, becomes its label and its target as text.
void make_link_safe(cmark_node* node) {
  const std::string url = cmark_node_get_url(node);
  cmark_node* outer = cmark_node_parent(node);
  while (outer != nullptr && !is_markdown_link(outer)) outer = cmark_node_parent(outer);
  if (cmark_node_first_child(node) == nullptr)
    cmark_node_append_child(node, literal_node(CMARK_NODE_TEXT, url));
  if (has_safe_scheme(node) && outer == nullptr) {
    cmark_node* link = cmark_node_new(CMARK_NODE_LINK);
    cmark_node_set_url(link, url.c_str());
    return replace_markdown_node(node, link);
  }
  const char* label = cmark_node_get_literal(cmark_node_first_child(node));
  const bool spelled = url.empty() || (label != nullptr && url == label);
  while (cmark_node* child = cmark_node_first_child(node)) cmark_node_insert_before(node, child);
  replace_markdown_node(node, literal_node(CMARK_NODE_TEXT, spelled ? "" : " (" + url + ')'));
}

// Returns false if the tree exceeds a limit. May free `node`.
bool make_markdown_safe(cmark_node* node, int depth, std::size_t& target_bytes) {
  if (depth > kMarkdownDepthMax) return false;
  for (cmark_node* child = cmark_node_first_child(node); child != nullptr;) {
    cmark_node* next = cmark_node_next(child);
    if (!make_markdown_safe(child, depth + 1, target_bytes)) return false;
    child = next;
  }
  const cmark_node_type type = cmark_node_get_type(node);
  if (type == CMARK_NODE_HEADING) {
    cmark_node_set_heading_level(node,
                                 std::max(cmark_node_get_heading_level(node), kTopHeadingLevel));
  } else if (type == CMARK_NODE_HTML_BLOCK || type == CMARK_NODE_HTML_INLINE) {
    const auto shown = type == CMARK_NODE_HTML_BLOCK ? CMARK_NODE_CODE_BLOCK : CMARK_NODE_TEXT;
    replace_markdown_node(node, literal_node(shown, cmark_node_get_literal(node)));
  } else if (type == CMARK_NODE_SOFTBREAK) {
    replace_markdown_node(node, cmark_node_new(CMARK_NODE_LINEBREAK));
  } else if (is_markdown_link(node)) {
    target_bytes += std::strlen(cmark_node_get_url(node));
    make_link_safe(node);
  }
  return target_bytes <= kMarkdownTargetBytesMax;
}

std::string as_code_block(std::string_view text) {
  std::size_t run = 0;
  std::size_t longest = 2;
  for (const char c : text) {
    run = c == '`' ? run + 1 : 0;
    longest = std::max(longest, run);
  }
  const std::string fence = std::string(longest + 1, '`') + '\n';
  return fence + to_valid_utf8(text) + '\n' + fence;
}

// Returns null if the text exceeds a limit.
MarkdownTree safe_markdown_tree(std::string_view markdown) {
  MarkdownTree tree = parse_markdown(markdown);
  std::size_t target_bytes = 0;
  if (tree && !make_markdown_safe(tree.get(), 0, target_bytes)) tree.reset();
  return tree;
}

bool is_harmless_markdown(cmark_node* node, int depth) {
  if (depth > kMarkdownDepthMax) return false;
  for (cmark_node* child = cmark_node_first_child(node); child != nullptr;
       child = cmark_node_next(child)) {
    if (!is_harmless_markdown(child, depth + 1)) return false;
  }
  const cmark_node_type type = cmark_node_get_type(node);
  if (type == CMARK_NODE_HEADING) return cmark_node_get_heading_level(node) >= kTopHeadingLevel;
  // A bare ftp address becomes a link wherever it stands.
  if (type == CMARK_NODE_LINK) return has_safe_scheme(node) || link_scheme(node) == "ftp:";
  // The renderer separates two lists with this comment.
  if (type == CMARK_NODE_HTML_BLOCK)
    return trim(cmark_node_get_literal(node)) == "<!-- end list -->";
  return type != CMARK_NODE_HTML_INLINE && type != CMARK_NODE_IMAGE;
}

// The library's Markdown renderer does not escape everything, for example a code block's language
// or the target of <https://...>, so its output is read again with a heading after it.
bool is_contained_markdown(const std::string& markdown) {
  const MarkdownTree tree = parse_markdown(markdown + "\n#\n");
  cmark_node* last = tree ? cmark_node_last_child(tree.get()) : nullptr;
  if (last == nullptr || cmark_node_get_heading_level(last) != 1) return false;
  cmark_node_free(last);
  return is_harmless_markdown(tree.get(), 0);
}

std::string take_rendered(char* rendered) {
  const std::unique_ptr<char, decltype(&std::free)> owned(rendered, std::free);
  return owned.get();
}

}  // namespace

std::string markdown_to_html(std::string_view markdown) {
  const MarkdownTree tree = safe_markdown_tree(markdown);
  if (!tree) return "<pre><code>" + escape_xml(to_valid_utf8(markdown)) + "</code></pre>\n";
  return take_rendered(cmark_render_html(tree.get(), CMARK_OPT_DEFAULT, nullptr));
}

std::string contained_markdown(std::string_view markdown) {
  const MarkdownTree tree = safe_markdown_tree(markdown);
  if (!tree) return as_code_block(markdown);
  std::string rendered = take_rendered(cmark_render_commonmark(tree.get(), CMARK_OPT_DEFAULT, 0));
  return is_contained_markdown(rendered) ? rendered : as_code_block(markdown);
}

}  // namespace slack
