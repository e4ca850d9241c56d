#include "slack/text/markdown.h"

#include <cmark-gfm-core-extensions.h>
#include <cmark-gfm.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <vector>

#include "slack/text/ascii.h"

namespace slack {
namespace {

// Renderers repeat a block's prefix on each line, a table's cells on each row, and a link's target
// for each reference to it.
constexpr int kMarkdownDepthMax = 24;
constexpr std::ptrdiff_t kMarkdownCellsMax = 200'000;
constexpr std::size_t kMarkdownTargetBytesMax = 64 << 10;
constexpr int kTopHeadingLevel = 3;

using MarkdownTree = std::unique_ptr<cmark_node, decltype(&cmark_node_free)>;

MarkdownTree parse_markdown(std::string_view markdown) {
  cmark_gfm_core_extensions_ensure_registered();
  const std::unique_ptr<cmark_parser, decltype(&cmark_parser_free)> parser(
      cmark_parser_new(CMARK_OPT_VALIDATE_UTF8), cmark_parser_free);
  std::vector<const char*> extensions{"autolink", "strikethrough"};
  if (std::ranges::count(markdown, '|') * std::ranges::count(markdown, '\n') <= kMarkdownCellsMax)
    extensions.push_back("table");
  for (const char* name : extensions) {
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

void make_link_safe(cmark_node* node) {
  const std::string url = cmark_node_get_url(node);
  const std::string scheme = to_lower(url.substr(0, url.find(':') + 1));
  if (scheme == "http:" || scheme == "https:" || scheme == "mailto:") {
    cmark_node* link = cmark_node_new(CMARK_NODE_LINK);
    cmark_node_set_url(link, url.c_str());
    if (cmark_node_first_child(node) == nullptr)
      cmark_node_append_child(link, literal_node(CMARK_NODE_TEXT, url));
    return replace_markdown_node(node, link);
  }
  while (cmark_node* child = cmark_node_first_child(node)) cmark_node_insert_before(node, child);
  replace_markdown_node(node, literal_node(CMARK_NODE_TEXT, " (" + url + ')'));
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
  } else if (type == CMARK_NODE_LINK || type == CMARK_NODE_IMAGE) {
    target_bytes += std::strlen(cmark_node_get_url(node));
    make_link_safe(node);
  }
  return target_bytes <= kMarkdownTargetBytesMax;
}

MarkdownTree safe_markdown_tree(std::string_view markdown) {
  MarkdownTree tree = parse_markdown(markdown);
  std::size_t target_bytes = 0;
  if (make_markdown_safe(tree.get(), 0, target_bytes)) return tree;
  tree.reset(cmark_node_new(CMARK_NODE_DOCUMENT));
  cmark_node_append_child(tree.get(),
                          literal_node(CMARK_NODE_CODE_BLOCK, std::string(markdown) + '\n'));
  return tree;
}

std::string take_rendered(char* rendered) {
  const std::unique_ptr<char, decltype(&std::free)> owned(rendered, std::free);
  return owned.get();
}

}  // namespace

std::string markdown_to_html(std::string_view markdown) {
  const MarkdownTree tree = safe_markdown_tree(markdown);
  return take_rendered(cmark_render_html(tree.get(), CMARK_OPT_HARDBREAKS, nullptr));
}

std::string contained_markdown(std::string_view markdown) {
  const MarkdownTree tree = safe_markdown_tree(markdown);
  return take_rendered(cmark_render_commonmark(tree.get(), CMARK_OPT_DEFAULT, 0));
}

}  // namespace slack
