#include "slack/domain/incident/english/tokens.h"

#include <algorithm>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/vocabulary/me.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kUserNameBytesMax = 80;  // Slack's limit for a display name.
constexpr std::size_t kTokensExpected = 16;    // Enough for most commands.

constexpr std::string_view kLeadingDecoration = "*_~`([";
constexpr std::string_view kTrailingDecoration = "*_~`)].;!?";
constexpr std::string_view kQuotationMarks[] = {"\"", "“", "”", "„", "«", "»", "「", "」"};

struct Character {
  FoldedChar folded;
  std::size_t bytes = 1;
};

Character first_character(std::string_view text) {
  if (text.empty()) return {{CharClass::kSpace}, 0};
  if (text.front() > ' ' && text.front() < '\x7F') return {{CharClass::kAscii, text.front()}};
  const CodePoint point = first_code_point(text);
  return {fold_char(point.value), point.bytes};
}

// The length of the "<...>" at the front of `text`.
std::size_t reference_bytes(std::string_view text) {
  return std::min(text.find('>'), text.size() - 1) + 1;
}

std::size_t word_bytes(std::string_view text) {
  std::size_t at = 0;
  while (at < text.size() && text[at] != ' ') {
    if (is_letter(text[at]) || is_digit(text[at])) {
      ++at;
      continue;
    }
    const Character next = first_character(text.substr(at));
    if (next.folded.kind == CharClass::kSpace) break;
    at += text[at] == '<' ? reference_bytes(text.substr(at)) : next.bytes;
  }
  return at;
}

// The length of the ":name:" at the front of `text`, or 0.
std::size_t emoji_name_bytes(std::string_view text) {
  const std::size_t end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_+-", 1);
  return text.front() == ':' && end != text.npos && end > 1 && text[end] == ':' ? end + 1 : 0;
}

bool is_user_name(std::string_view name) {
  const auto allowed = [](char c) {
    return is_letter(c) || is_digit(c) || c == '.' || c == '_' || c == '-' ||
           static_cast<unsigned char>(c) >= 0x80;
  };
  return !name.empty() && name.size() <= kUserNameBytesMax &&
         std::all_of(name.begin(), name.end(), allowed) &&
         !has_word("here channel everyone", to_lower(name));
}

bool is_status_name(std::string_view name) {
  const auto allowed = [](char c) { return is_letter(c) || is_digit(c) || c == '-' || c == '_'; };
  return !name.empty() && is_letter(name.front()) && std::all_of(name.begin(), name.end(), allowed);
}

Token reference_token(std::string_view raw) {
  const std::string_view target = raw.substr(1, std::min(raw.find('|'), raw.size() - 1) - 1);
  if (target.starts_with('@')) return {Kind::kUser, raw, std::string(target.substr(1))};
  if (!target.starts_with(kGroupPrefix)) return {Kind::kText, raw};
  return {Kind::kUser, raw, std::string(target.substr(kGroupPrefix.size()))};
}

// `simple` is `raw` with ASCII in place of equivalent characters, and without invisible ones.
Token classify(std::string_view raw, std::string_view simple, bool after_underscore) {
  std::string_view core = simple;
  core.remove_prefix(std::min(core.find_first_not_of(kLeadingDecoration), core.size()));
  // A name may end with an underscore, unless that closes italics.
  const bool name = core.starts_with('@');
  const std::string_view trailing = name && !after_underscore ? "*~`)].;!?" : kTrailingDecoration;
  core = core.substr(0, core.find_last_not_of(trailing) + 1);
  if (core.empty()) return {Kind::kPunctuation, raw, !simple.contains('?') ? "" : "?"};
  if (core == "+") return {Kind::kPunctuation, raw, "+"};
  if (!is_letter(core.front()) && has_word("&amp &gt -&gt --&gt =&gt = / → • ‣ ·", core)) {
    return {Kind::kPunctuation, raw};
  }
  const std::size_t dashes = core.find_first_not_of('-');
  if (dashes == core.npos) return {Kind::kDash, raw};
  if (dashes > 0 && is_letter(core[dashes]))
    return {Kind::kFlag, raw, casefold(core.substr(dashes))};
  if (core.front() == '!' && is_status_name(core.substr(1))) {
    return {Kind::kStatus, raw, to_lower(core.substr(1))};
  }
  std::string key = casefold(core);
  if (key == kMe || key == "@me") return {Kind::kUser, raw, std::string(kMe)};
  if (name && is_user_name(core.substr(1))) {
    const bool id = looks_like_id(core.substr(1), "UWS");
    return {Kind::kUser, raw, std::string(core.substr(id ? 1 : 0))};
  }
  return {Kind::kWord, raw, std::move(key)};
}

// Splits one word at mentions, emoji, colons, commas and statuses.
class WordSplitter {
 public:
  WordSplitter(std::string_view word, std::vector<Token>& out)
      : word_(word), out_(out), first_(out.size()) {}

  void split() {
    while (at_ < word_.size()) step();
    flush();
  }

 private:
  void step() {
    const std::string_view rest = word_.substr(at_);
    const Character next = first_character(rest);
    const char c = next.folded.ascii;
    const std::string_view one = rest.substr(0, next.bytes);
    if (rest.front() == '<') return emit(reference_token(rest.substr(0, reference_bytes(rest))));
    if (next.folded.kind == CharClass::kSymbol) return emit({Kind::kEmoji, one, std::string(one)});
    if (c == ',') return emit({Kind::kPunctuation, one});
    if (c == ':') {
      const std::string_view name = rest.substr(0, simple_.empty() ? emoji_name_bytes(rest) : 0);
      return emit(name.empty() ? Token{Kind::kColon, one}
                               : Token{Kind::kEmoji, name, std::string(name)});
    }
    const bool status =
        c == '!' && is_letter(first_character(rest.substr(next.bytes)).folded.ascii);
    const bool user = c == '@' && simple_.find_first_not_of("*_~`([+-") == simple_.npos;
    if (status || user) flush();
    if (c == '_' && simple_.empty()) italic_ = true;
    if (next.folded.kind == CharClass::kAscii) simple_ += c;
    if (next.folded.kind == CharClass::kOther) simple_ += one;
    at_ += next.bytes;
  }

  void flush() {
    if (!simple_.empty()) {
      push(classify(word_.substr(begin_, at_ - begin_), simple_, italic_));
      simple_.clear();
    } else if (out_.size() > first_) {
      // Invisible characters, such as an emoji's variation selector, stay with the token before.
      std::string_view& last = out_.back().raw;
      last = {last.data(), last.size() + at_ - begin_};
    }
    begin_ = at_;
  }

  void emit(Token token) {
    flush();
    begin_ = at_ += token.raw.size();
    push(std::move(token));
  }

  void push(Token token) {
    token.starts_word = out_.size() == first_;
    out_.push_back(std::move(token));
  }

  std::string_view word_;
  std::vector<Token>& out_;
  std::size_t first_;      // The index in `out_` of the word's first token.
  std::size_t begin_ = 0;  // Where the pending token starts.
  std::size_t at_ = 0;
  std::string simple_;  // The pending token, as classify() takes it.
  bool italic_ = false;
};

// The length of the quotation mark or the backticks that open a span at `raw`'s front, or 0.
std::size_t opening_bytes(std::string_view raw, bool code) {
  const std::size_t at = std::min(raw.find_first_not_of("(*_"), raw.size());
  raw.remove_prefix(at);
  if (code) return raw.starts_with('`') ? at + std::min(raw.find_first_not_of('`'), raw.size()) : 0;
  if (raw.empty() || is_letter(raw.front()) || is_digit(raw.front())) return 0;
  for (const std::string_view mark : kQuotationMarks) {
    if (raw.starts_with(mark)) return at + mark.size();
  }
  return 0;
}

bool closes_span(std::string_view raw, bool code) {
  if (code) return raw.contains('`');
  raw = raw.substr(0, raw.find_last_not_of(").!?*_") + 1);
  return std::any_of(std::begin(kQuotationMarks), std::end(kQuotationMarks),
                     [&](std::string_view mark) { return raw.ends_with(mark); });
}

// A span that is never closed is ordinary input. Code keeps its kinds, because users also format
// commands as code.
void mark_spans(std::vector<Token>& tokens, bool code) {
  for (std::size_t first = 0; first < tokens.size(); ++first) {
    const bool can_open = tokens[first].starts_word || tokens[first - 1].kind == Kind::kColon;
    const std::size_t opening = can_open ? opening_bytes(tokens[first].raw, code) : 0;
    if (opening == 0 || tokens[first].literal) continue;
    std::size_t last = first;
    if (!closes_span(tokens[first].raw.substr(opening), code)) {
      do ++last;
      while (last < tokens.size() && !closes_span(tokens[last].raw, code));
    }
    if (last == tokens.size()) return;
    for (std::size_t i = first; i <= last; ++i) {
      tokens[i].literal = true;
      if (code) continue;
      tokens[i].kind = Kind::kText;
      tokens[i].key.clear();
    }
    first = last;
  }
}

}  // namespace

std::vector<Token> tokenize(std::string_view markup) {
  std::vector<Token> tokens;
  tokens.reserve(kTokensExpected);
  bool may_have_spans = false;
  while (!markup.empty()) {
    const std::string_view word = markup.substr(0, word_bytes(markup));
    if (word.empty()) {
      markup.remove_prefix(first_character(markup).bytes);
      continue;
    }
    markup.remove_prefix(word.size());
    if (std::all_of(word.begin(), word.end(), [](char c) { return is_letter(c) || is_digit(c); })) {
      tokens.push_back({Kind::kWord, word, to_lower(word)});
      if (tokens.back().key == kMe) tokens.back().kind = Kind::kUser;
    } else if (word.front() == '<' && reference_bytes(word) == word.size()) {
      tokens.push_back(reference_token(word));
    } else {
      WordSplitter(word, tokens).split();
      may_have_spans = may_have_spans || ascii_bytes(word) < word.size() || word.contains('"') ||
                       word.contains('`');
    }
  }
  if (may_have_spans) {
    mark_spans(tokens, /*code=*/true);
    mark_spans(tokens, /*code=*/false);
  }
  return tokens;
}

std::string_view text_of(Tokens tokens) {
  if (tokens.empty()) return {};
  const std::string_view last = tokens.back().raw;
  return {tokens.front().raw.data(), last.data() + last.size()};
}

}  // namespace slack::incident::grammar
