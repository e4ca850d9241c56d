#include "slack/domain/incident/english/words.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"

namespace slack::incident::grammar {

bool has_word(std::string_view words, std::string_view word) {
  if (word.empty()) return false;
  for (std::size_t at = words.find(word[0]); at != words.npos; at = words.find(word[0], at + 1)) {
    const std::size_t end = at + word.size();
    if (end > words.size()) break;
    const bool whole =
        (at == 0 || words[at - 1] == ' ') && (end == words.size() || words[end] == ' ');
    if (whole && words.substr(at, word.size()) == word) return true;
  }
  return false;
}

bool has_any(Tokens tokens, std::string_view words) {
  return std::ranges::any_of(tokens, [&](const Token& token) { return is(token, words); });
}

bool is_padding(const Token& token) {
  return token.kind == Kind::kPunctuation || token.kind == Kind::kDash ||
         token.kind == Kind::kColon || token.kind == Kind::kEmoji || is(token, kCourtesies);
}

Tokens skip(Tokens tokens, std::string_view words) {
  while (!tokens.empty() && (is_padding(tokens.front()) || is(tokens.front(), words))) {
    tokens = tokens.subspan(1);
  }
  return tokens;
}

bool is_numeric(const Token& token) {
  std::string_view key = token.key;
  if (token.kind != Kind::kWord || key.empty()) return false;
  if (is_letter(key.back())) key.remove_suffix(1);
  return key.find_first_not_of("0123456789#+-.") == key.npos &&
         std::any_of(key.begin(), key.end(), is_digit) &&
         std::count(key.begin(), key.end(), '.') <= 1;
}

bool ends_in_s(const Token& token) {
  const std::string& key = token.key;
  return token.kind == Kind::kWord && key.size() > 3 && key.ends_with('s') &&
         !std::string_view("sui'").contains(key[key.size() - 2]);
}

bool one_edit_apart(std::string_view a, std::string_view b) {
  if (a.size() > b.size()) std::swap(a, b);
  if (b.size() - a.size() > 1) return false;
  std::size_t same = 0;
  while (same < a.size() && a[same] == b[same]) ++same;
  a.remove_prefix(same);
  b.remove_prefix(same);
  if (b.empty()) return false;
  if (a.size() < b.size()) return a == b.substr(1);
  if (a.substr(1) == b.substr(1)) return true;
  return a.size() >= 2 && a[0] == b[1] && a[1] == b[0] && a.substr(2) == b.substr(2);
}

}  // namespace slack::incident::grammar
