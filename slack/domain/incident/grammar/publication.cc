// Reads `publish` and `unpublish`. "publish the postmortem" is a task.
#include <algorithm>
#include <array>

#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::string_view kOutageWords = "outage degraded operational down status customers";

std::string_view without_quotation_marks(std::string_view text) {
  text.remove_prefix(first_code_point(text).bytes);
  std::size_t last = 0;
  for (std::size_t at = 0; at < text.size(); at += first_code_point(text.substr(at)).bytes)
    last = at;
  return trim(text.substr(0, last));
}

// A title or a component that has one could not be written back for a button.
bool has_quotation_mark(std::string_view text) {
  constexpr std::array kMarks{"\"", "“", "”", "`"};
  return std::ranges::any_of(kMarks,
                             [&](const char* mark) { return text.find(mark) != text.npos; });
}

// Reads what precedes the colon. Returns false if a word does not belong there.
bool read_publication_head(Tokens head, Publish& publish) {
  while (!head.empty()) {
    const Token& token = head.front();
    const std::size_t equals = token.key.find('=');
    std::size_t size = 1;
    if (token.literal && token.kind == Kind::kText && publish.title.empty()) {
      while (size < head.size() && head[size].literal) ++size;
      publish.title = without_quotation_marks(text_of(head.first(size)));
      if (has_quotation_mark(publish.title)) return false;
    } else if (is_phase(token) && publish.phase.empty()) {
      publish.phase = token.key;
    } else if (token.kind == Kind::kFlag && token.key == "form") {
      publish.kind = Publish::Kind::kForm;
    } else if (token.kind == Kind::kWord && equals != token.key.npos &&
               !has_quotation_mark(token.key)) {
      publish.components[token.key.substr(0, equals)] = token.key.substr(equals + 1);
    } else if (!is_padding(token) && !is(token, "a an as to on the status page update")) {
      return false;
    }
    head = head.subspan(size);
  }
  return true;
}

Match read_withdrawal(Tokens arguments) {
  const Tokens rest = skip(arguments, "it that the last latest update");
  Publish withdrawal{Publish::Kind::kWithdraw};
  if (rest.empty()) return Reading{withdrawal};
  if (rest.size() > 1 || !rest[0].key.starts_with("id=")) return std::nullopt;
  withdrawal.update = rest[0].key.substr(std::string_view("id=").size());
  return Reading{withdrawal};
}

}  // namespace

Match read_publication(const Call& call) {
  if (!call.input.from_person()) return std::nullopt;
  const Tokens all = call.arguments;
  if (call.verb.key == "unpublish") return read_withdrawal(all);
  const auto colon = call.marked ? all.begin() : std::ranges::find(all, Kind::kColon, &Token::kind);
  Publish publish;
  if (read_publication_head({all.begin(), colon}, publish)) {
    publish.text = text_of({call.marked || colon == all.end() ? colon : colon + 1, all.end()});
    if (publish.text.empty()) publish.kind = Publish::Kind::kForm;
    return Reading{publish};
  }
  const bool is_news = std::ranges::any_of(all, [](const Token& token) {
    return is_phase(token) || is(token, kStatementWords) || is(token, kOutageWords);
  });
  if (!is_news) return std::nullopt;
  return ask_or_add(
      call.input, {Publish{.text = std::string(text_of(all))}},
      "Is that for the status page, or a task? `publish: TEXT` shows a preview at once.");
}

}  // namespace slack::incident::grammar
