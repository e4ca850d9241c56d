#include "slack/features/tickets/text.h"

#include <algorithm>

#include "crdt/base/bytes.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"

namespace slack::tickets {
namespace {

// GitLab has a kind of reference for most of these. A colon starts an emoji or an address.
constexpr std::string_view kReferenceMarks = "@#!$%&~^*[<:";
constexpr std::string_view kSummaryEllipsis = "…";

// As in "OPS-7" and "gh-7".
bool ends_issue_key(std::string_view before, char next) {
  const bool is_github = before.size() >= 2 && to_lower(before.substr(before.size() - 2)) == "gh";
  return is_digit(next) && !before.empty() && (is_upper(before.back()) || is_github);
}

std::string cut_summary(std::string line) {
  if (line.size() <= kSummaryBytesMax) return line;
  std::size_t size = kSummaryBytesMax - kSummaryEllipsis.size();
  while ((static_cast<unsigned char>(line[size]) & 0xc0U) == 0x80) --size;
  return line.erase(size).append(kSummaryEllipsis);
}

std::string line_or(std::string_view text, std::string_view fallback) {
  const std::string line = single_line(text);
  return line.empty() ? std::string(fallback) : line;
}

}  // namespace

std::string single_line(std::string_view text) {
  std::string line;
  for (const char32_t point : to_code_points(text)) {
    if (point > ' ' && !is_unicode_control(point)) {
      append_code_point(line, point);
    } else if (!line.empty() && line.back() != ' ') {
      line += ' ';
    }
  }
  if (line.ends_with(' ')) line.pop_back();
  return line;
}

std::string code_span(std::string_view text) {
  const std::string line = single_line(text);
  std::size_t longest = 0;
  std::size_t run = 0;
  for (const char c : line) {
    run = c == '`' ? run + 1 : 0;
    longest = std::max(longest, run);
  }
  // Parsers give up on long delimiters, and would then read the text as Markdown.
  constexpr std::size_t kBackticksMax = 8;
  std::string shown = line;
  if (longest > kBackticksMax) std::ranges::replace(shown, '`', '\'');
  const std::string fence(longest > kBackticksMax ? 1 : longest + 1, '`');
  const std::string_view padding = fence.size() > 1 || shown.empty() ? " " : "";
  return crdt::concat(fence, padding, shown, padding, fence);
}

std::string inert_line(std::string_view text) {
  const std::string line = single_line(text);
  std::string out;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    const char next = i + 1 < line.size() ? line[i + 1] : ' ';
    const bool is_mark = kReferenceMarks.contains(c) || (c == '-' && ends_issue_key(out, next));
    out += c == '`' ? '\'' : c;
    if (is_mark && next != ' ') out += kWordJoiner;
  }
  return out;
}

Values values_of(const TicketContent& content, const std::string& marker) {
  const std::string text = line_or(content.text, "Follow-up");
  const std::string owners = line_or(content.owners, "nobody");
  const std::string incident = line_or(content.incident, "untitled");
  const std::string due = parse_date(content.due) ? content.due : "";
  const std::string due_text = due.empty() ? "no date" : due;
  // Each line starts with Muster's own words, so none is a quick action or a block.
  const std::string markdown =
      crdt::concat("**Task:** ", code_span(text), "\n\n**Owner:** ", code_span(owners),
                   "\n\n**Due:** ", due_text, "\n\n**Incident:** ", code_span(incident),
                   "\n\n[Open in Muster](<", content.link, ">)\n\nReference: `", marker, "`\n");
  return {{"summary", cut_summary(text)},
          {"inert_summary", cut_summary(inert_line(text))},
          {"markdown", markdown},
          {"text", text},
          {"owners", owners},
          {"incident", incident},
          {"link", content.link},
          {"due", due},
          {"due_text", due_text},
          {"due_time", due.empty() ? "" : due + "T12:00:00Z"}};
}

}  // namespace slack::tickets
