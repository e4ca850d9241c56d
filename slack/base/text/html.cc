#include "slack/base/text/html.h"

#include <cmark-gfm.h>
#include <re2/re2.h>
#include <map>
#include <memory>

#include "slack/base/text/ascii.h"

namespace slack {
namespace {

constexpr std::size_t kEntityBytesMax = 34;

// The Markdown parser has the table of HTML's names.
std::string decode_entity(std::string_view entity) {
  const std::unique_ptr<cmark_node, decltype(&cmark_node_free)> tree(
      cmark_parse_document(entity.data(), entity.size(), CMARK_OPT_DEFAULT), &cmark_node_free);
  const char* text =
      cmark_node_get_literal(cmark_node_first_child(cmark_node_first_child(tree.get())));
  return text == nullptr ? std::string(entity) : text;
}

}  // namespace

std::string decode_entities(std::string_view text) {
  const auto is_in_name = [](char c) { return is_letter(c) || is_digit(c) || c == '#'; };
  std::map<std::string_view, std::string> known{{"&nbsp;", " "}};
  std::string out;
  while (!text.empty()) {
    const std::size_t end = text[0] == '&' ? text.substr(0, kEntityBytesMax).find(';') : text.npos;
    if (end == text.npos || !std::ranges::all_of(text.substr(1, end - 1), is_in_name)) {
      out += text[0];
      text.remove_prefix(1);
      continue;
    }
    const auto [entity, added] = known.try_emplace(text.substr(0, end + 1));
    if (added) entity->second = decode_entity(entity->first);
    out += entity->second;
    text.remove_prefix(end + 1);
  }
  return out;
}

std::string text_of_html(std::string html) {
  static const re2::RE2 kHidden(
      R"((?is)<!--.*?(?:-->|$)|<(?:style|script|title)\b.*?(?:</(?:style|script|title)\s*>|$))");
  static const re2::RE2 kBlank(R"((?i)(?:\s|</t[dh]>)+)");
  static const re2::RE2 kBreak(R"((?i)</?(?:br|p|div|tr|li|h\d|table|pre)\b[^<>]*>)");
  static const re2::RE2 kTag(R"(<[a-zA-Z/!?][^<>]*>)");
  static const re2::RE2 kEmptyLines(R"( *\n\s*)");
  re2::RE2::GlobalReplace(&html, kHidden, "");
  re2::RE2::GlobalReplace(&html, kBlank, " ");
  re2::RE2::GlobalReplace(&html, kBreak, "\n");
  re2::RE2::GlobalReplace(&html, kTag, "");
  re2::RE2::GlobalReplace(&html, kEmptyLines, "\n");
  return decode_entities(trim(html));
}

}  // namespace slack
