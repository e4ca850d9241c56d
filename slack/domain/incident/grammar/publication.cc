// Reads `publish` and `unpublish`. "publish the postmortem" is a task.
#include <algorithm>
#include <array>

#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::string_view kOutageWords =
    "outage degraded operational down status customers will we";
// The button of a preview has this flag, followed by the id of the update that was the latest.
constexpr std::string_view kAfterFlag = "after";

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
  return std::ranges::any_of(kMarks, [&](const char* mark) { return text.contains(mark); });
}

// Reads a phase, a component or a title. Returns the number of its tokens, or 0.
std::size_t read_publication_part(Tokens head, Publish& publish) {
  const Token& token = head.front();
  const std::size_t equals = token.key.find('=');
  std::size_t size = 1;
  if (token.literal && token.kind == Kind::kText && publish.title.empty()) {
    while (size < head.size() && head[size].literal) ++size;
    const std::string_view title = without_quotation_marks(text_of(head.first(size)));
    if (has_quotation_mark(title) || title.contains('\n')) return 0;
    publish.title = title;
  } else if ((is_phase(token) || is(token, "fixed")) && publish.phase.empty()) {
    publish.phase = is_phase(token) ? token.key : "resolved";
  } else if (token.kind == Kind::kFlag && token.key == "form") {
    publish.kind = Publish::Kind::kForm;
  } else if (token.kind == Kind::kFlag && token.key.starts_with(kAfterFlag) &&
             !has_quotation_mark(token.key)) {
    publish.update = token.key.substr(kAfterFlag.size());
  } else if (token.kind == Kind::kWord && equals != token.key.npos &&
             !has_quotation_mark(token.key)) {
    publish.components[token.key.substr(0, equals)] = token.key.substr(equals + 1);
    if (head.size() > 1 && is(head[1], "outage performance")) ++size;  // "api=major outage".
  } else {
    return 0;
  }
  return size;
}

// Returns the tokens from the first one that is neither a part nor, with `skips_padding`, padding.
Tokens read_publication_head(Tokens head, Publish& publish, bool skips_padding) {
  while (!head.empty()) {
    const std::size_t size = read_publication_part(head, publish);
    const bool is_filler =
        is_padding(head[0]) || is(head[0], "a an as to on the status page update");
    if (size == 0 && !(skips_padding && is_filler)) break;
    head = head.subspan(std::max<std::size_t>(size, 1));
  }
  return head;
}

Reading with_public_text(Publish publish, Tokens text) {
  publish.text = text_of(text);
  if (publish.text.empty()) publish.kind = Publish::Kind::kForm;
  return {publish};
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
  const Tokens all = call.arguments;
  if (call.verb.key == "unpublish") return read_withdrawal(all);
  const auto colon = std::ranges::find(all, Kind::kColon, &Token::kind);
  const Tokens head(all.begin(), colon);
  const Tokens text(colon == all.end() ? colon : colon + 1, all.end());
  Publish publish;
  const Tokens unread = read_publication_head(head, publish, !call.marked);
  // After `publish:`, a second colon counts only if it follows parts, as in "publish: resolved: …".
  if (call.marked && (!unread.empty() || head.empty() || text.empty()))
    return with_public_text({}, all);
  if (unread.empty()) return with_public_text(publish, text);
  if (!text.empty()) {
    publish.kind = Publish::Kind::kForm;
    publish.text = text_of(text);
    return ask_or_add(call.input, {publish},
                      "For the status page, I can't read " + in_quotes(text_of(unread)) +
                          ". Before the colon, give a phase, components such as `api=major`, or a "
                          "title in quotes. To announce maintenance, use the console.");
  }
  const bool is_news = std::ranges::any_of(all, [](const Token& token) {
    return is_phase(token) || is(token, kStatementWords) || is(token, kOutageWords);
  });
  publish = {};
  const Tokens rest = read_publication_head(all, publish, false);
  if (!is_news && rest.size() == all.size()) return std::nullopt;
  publish.text = text_of(rest);
  return ask_or_add(call.input, {publish}, "Is that for the status page, or a task?");
}

}  // namespace slack::incident::grammar
