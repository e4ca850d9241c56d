#include "slack/base/text/known_names.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace {

constexpr std::size_t kNameBeginningBytesMin = 3;
constexpr std::size_t kNameCandidatesMax = 5;

// Returns nothing if the name does not fit at all.
std::optional<NameMatch> fit_of_name(const std::string& folded, const std::string& words,
                                     const KnownName& name) {
  if (name.shown_folded == folded) return NameMatch::kExact;
  if (words.empty()) return std::nullopt;
  if (name.shown_words == words) return NameMatch::kWhole;
  const auto has_first_word = [&](std::string_view all) {
    return all.substr(0, all.find(' ')) == words;
  };
  if (has_first_word(name.shown_words) || has_first_word(name.key_words))
    return NameMatch::kFirstWord;
  if (words.size() >= kNameBeginningBytesMin &&
      (name.shown_words.starts_with(words) || name.key_words.starts_with(words)))
    return NameMatch::kBeginning;
  return std::nullopt;
}

}  // namespace

std::string name_words(std::string_view name) {
  const std::string folded = casefold(name);
  std::string words;
  for (std::string_view rest = folded; !rest.empty();) {
    const CodePoint point = first_code_point(rest);
    if (point.valid && is_word_char(point.value)) {
      words += rest.substr(0, point.bytes);
    } else if (!words.empty() && !words.ends_with(' ')) {
      words += ' ';
    }
    rest.remove_prefix(point.bytes);
  }
  if (words.ends_with(' ')) words.pop_back();
  return words;
}

KnownName::KnownName(std::string its_key, std::string its_shown)
    : key(std::move(its_key)),
      shown(std::move(its_shown)),
      key_words(name_words(key)),
      shown_words(name_words(shown)),
      shown_folded(casefold(shown)) {}

KnownNames names_meant_by(std::string_view typed, std::span<const KnownName> known,
                          NameMatch match) {
  const std::string folded = casefold(trim_typed(typed));
  const std::string words = name_words(typed);
  KnownNames best;
  if (folded.empty()) return best;
  for (const KnownName& name : known) {
    if (equal_ignoring_case(name.key, folded)) return {name};
    const std::optional<NameMatch> fit = fit_of_name(folded, words, name);
    if (!fit || *fit > match) continue;
    if (*fit < match) best.clear();
    match = *fit;
    if (!std::ranges::contains(best, name.key, &KnownName::key)) best.push_back(name);
  }
  return best;
}

crdt::Result<std::string> key_meant_by(std::string_view typed, std::span<const KnownName> known,
                                       NameMatch match) {
  const KnownNames found = names_meant_by(typed, known, match);
  if (found.size() <= 1) return found.empty() ? "" : found.front().key;
  std::string message = quote_typed(typed) + " could be ";
  const std::size_t named = std::min(found.size(), kNameCandidatesMax);
  for (std::size_t i = 0; i < named; ++i) {
    if (i > 0) message += i + 1 == found.size() ? " or " : ", ";
    message += escape_control(found[i].shown);
    if (found[i].shown != found[i].key) message += " (" + found[i].key + ')';
  }
  if (named < found.size()) message += " or " + std::to_string(found.size() - named) + " more";
  return crdt::Error(message);
}

}  // namespace slack
