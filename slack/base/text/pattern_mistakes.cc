#include "slack/base/text/pattern_mistakes.h"

#include <re2/re2.h>

#include <string>

#include "slack/base/text/labels.h"

namespace slack {
namespace {

bool has_part_like(std::string_view text, const re2::RE2& part) {
  return re2::RE2::PartialMatch({text.data(), text.size()}, part);
}

// Such text is usually pasted from a chat or a document.
std::string_view mistake_in_characters(std::string_view text) {
  static const re2::RE2 kQuoted(R"(^["'`“”„‘’«»].*["'`“”‘’«»]$)");
  static const re2::RE2 kLookalike(R"([\x{A0}\x{AD}\x{200B}\x{FEFF}]|\w[\x{2010}-\x{2014}][\w*.])");
  if (has_part_like(text, kQuoted)) return "has quotes that count as part of it; remove them";
  if (has_part_like(text, kLookalike))
    return "has an invisible character or a typographic dash; type it again";
  return {};
}

// Replaces each escape and each character class with a dot.
std::string outline_of_regex(std::string_view regex) {
  static const re2::RE2 kAtom(R"(\\Q.*?\\E|\\[pP]\w|\\.|\[(?:\[:\w+:\]|\\.|[^\]])*\])");
  std::string outline(regex);
  re2::RE2::GlobalReplace(&outline, kAtom, ".");
  return outline;
}

bool is_between_slashes(std::string_view text) {
  static const re2::RE2 kSlashes("^/[^/]+/[gims]{0,2}$");
  return has_part_like(text, kSlashes);
}

}  // namespace

std::string_view mistake_in_pattern(std::string_view pattern) {
  // An address such as 10.0.* and a tag such as [ALERT]* mean what they say.
  static const re2::RE2 kLiteral(R"(^\d[\d.*]+$|(?:^|[* ])\[[\w:* ]+\](?:$|[* ])|^\{\}$)");
  static const re2::RE2 kList(R"((?i)^[\w.*-]+(?:(?: ?[,;] ?| or )[\w.*-]+)+$)");
  static const re2::RE2 kOperator(R"(^(?:<>|[<>]=? ?\d|%)|[-_]%$)");
  std::string rest(pattern);
  re2::RE2::GlobalReplace(&rest, kLiteral, " ");
  if (has_part_like(pattern, kOperator) || pattern.starts_with('!'))
    return "seems to have an operator, but only * is special here";
  if (looks_like_regex(rest) || is_between_slashes(pattern))
    return "looks like a regular expression, but only * is special here";
  if (has_part_like(pattern, kList)) return "looks like several alternatives, but is one text";
  return mistake_in_characters(pattern);
}

std::string_view mistake_in_regex(std::string_view regex) {
  static const re2::RE2 kWildcard(R"([\w:/-]\*)");
  const std::string outline = outline_of_regex(regex);
  if (is_between_slashes(outline)) return "has slashes that count as part of it; remove them";
  if (has_part_like(outline, kWildcard))
    return "has a * that only repeats the character before it; write .* for any text";
  // A search for a quoted text is common.
  return outline.find_first_of("\"'`") == 0 ? "" : mistake_in_characters(outline);
}

std::string_view mistake_in_whole_regex(std::string_view regex) {
  static const re2::RE2 kSpacedBar(R"( \| |^[^(]*(?: \||\| ))");
  static const re2::RE2 kList(R"(^[\w-]{2,}(?:, ?[\w-]{2,})+$|^\[[\w-]{2,}(?:[|,] ?[\w-]+)+\]$)");
  if (has_part_like(regex, kList)) return "looks like several alternatives; write them as a|b";
  const std::string outline = outline_of_regex(regex);
  if (outline.find_first_of("!=~") == 0)
    return "begins with an operator that counts as part of it; use `regex` or `not_regex` alone";
  if (has_part_like(outline, kSpacedBar))
    return "has spaces around | that count as part of it; remove them";
  const std::string_view mistake = mistake_in_characters(outline);
  return mistake.empty() ? mistake_in_regex(regex) : mistake;
}

std::string_view mistake_in_label_name(std::string_view name) {
  return is_plain_label_name(name) ? mistake_in_characters(name)
                                   : "is not the plain name of a label";
}

WordList word_list_in(std::string_view label, std::string_view pattern) {
  static const re2::RE2 kProseLabel(
      "(?i)name$|title|subject|summary|description|message|msg|text|body|reason");
  static const re2::RE2 kOneWordLabel(
      "(?i)(?:^|[._-])(?:env|environment|stage|namespace|cluster|host|hostname|instance|pod|node|"
      "integration)$");
  static const std::string kUsual =
      R"((?:prod|production|prd|live|pre-?prod|stage|staging|stg|dev|development|test|testing|qa|)"
      R"(uat|sandbox|critical|error|warning|info|high|medium|low|p\d|sev\d)\*?)";
  static const re2::RE2 kUsualWords("(?i)^" + kUsual + R"((?:(?: and | or |[\s,;/+&]+))" + kUsual +
                                    ")+$");
  static const re2::RE2 kWords(R"(^[^\s|()\[\]\\]+(?:\s+[^\s|()\[\]\\]+)+$)");
  const bool has_words = has_part_like(pattern, kWords);
  if (has_words && has_part_like(label, kOneWordLabel)) return WordList::kLikely;
  if (has_part_like(label, kProseLabel)) return WordList::kUnlikely;
  if (has_part_like(pattern, kUsualWords)) return WordList::kLikely;
  return has_words ? WordList::kPossible : WordList::kUnlikely;
}

}  // namespace slack
