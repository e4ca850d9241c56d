#include "slack/domain/oncall/entries/matcher.h"

#include <re2/re2.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/bytes.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/pattern_mistakes.h"
#include "slack/base/text/typed_text.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kPatternsMax = 50;
constexpr std::size_t kPatternCharsMax = 200;
constexpr std::size_t kRegexCharsMax = 500;
constexpr std::int64_t kRegexMemoryMax = 256 << 10;
constexpr int kUsualInstructionsPerByte = 4;
constexpr int kCompilingIsCheaperBy = 10;

std::vector<ValueReader> one_or_several(const ValueReader& value) {
  return value.json().is_array() ? value.items(1, kPatternsMax) : std::vector{value};
}

// A value such as "Data Platform" may be meant, so it gets only a note, and only if it is risky.
void warn_of_word_list(const ValueReader& item, std::string_view label, std::string_view text,
                       bool is_risky) {
  const WordList list = word_list_in(label, text);
  if (list == WordList::kUnlikely || (list == WordList::kPossible && !is_risky)) return;
  const std::string mistake = crdt::concat(
      "looks like several alternatives, but is one text. Write [a, b], or a|b in a regular "
      "expression. If it is one value, write the regular expression 'a[ ]b'",
      list == WordList::kLikely ? std::string_view() : kMayBeMeant);
  warn_of_mistake(item, text, mistake, is_risky && list == WordList::kLikely);
}

std::vector<std::string> read_patterns(std::string_view label, const ValueReader& value,
                                       bool is_risky) {
  std::vector<std::string> patterns;
  for (const ValueReader& item : one_or_several(value)) {
    patterns.push_back(item.json().is_boolean() ? item.json().dump()
                                                : to_lower(item.text(0, kPatternCharsMax)));
    std::string mistake(mistake_in_pattern(patterns.back()));
    if (!mistake.empty())
      mistake += ". Conditions look like db-*, [prod, staging], {not: prod} or {regex: db-.+}";
    warn_of_mistake(item, patterns.back(), mistake, is_risky);
    if (mistake.empty()) warn_of_word_list(item, label, patterns.back(), is_risky);
  }
  return patterns;
}

// After an open repetition, as in ".*a.{200}", each byte of a label can visit the whole program.
// Any other large program is only slow to compile.
void charge_regex(const re2::RE2& regex, const ValueReader& value, RegexBudget& budget) {
  const std::string& text = regex.pattern();
  const bool is_slow_to_match = text.find('{', text.find_first_of("*+,")) != text.npos;
  const int excess =
      regex.ProgramSize() - kUsualInstructionsPerByte * static_cast<int>(text.size());
  budget.instructions_left -=
      is_slow_to_match ? regex.ProgramSize() : std::max(excess, 0) / kCompilingIsCheaperBy;
  if (budget.instructions_left >= 0) return;
  value.fail(R"(with this one, the regular expressions are too slow; write + or * in place of )"
             R"(a count such as {200}, and avoid Unicode classes such as \pL)");
}

void read_label_tests(const std::string& label, const ValueReader& value, RegexBudget& budget,
                      MatchRisk risk, Matcher& matcher) {
  value.expect_keys({"is", "not", "not_regex", "regex"});
  if (value.keys().empty())
    value.fail(R"(expected a test, such as {not: staging} or {regex: "db-.+"})");
  for (const std::string& key : value.keys()) {
    const bool is_risky =
        risk == (key.starts_with("not") ? MatchRisk::kTooMany : MatchRisk::kTooFew);
    warn_of_mistake(value, label, mistake_in_label_name(label), is_risky);
    if (key == "is") matcher.patterns[label] = read_patterns(label, value[key], is_risky);
    if (key == "not")
      matcher.tests.push_back({label, true, read_patterns(label, value[key], is_risky)});
    if (!key.ends_with("regex")) continue;
    for (const ValueReader& item : one_or_several(value[key])) {
      if (item.failed()) break;
      matcher.tests.push_back({label, key != "regex", {}, read_regex(item, budget)});
      const std::string& text = matcher.tests.back().regex->pattern();
      const std::string_view mistake = mistake_in_whole_regex(text);
      warn_of_mistake(item, text, mistake, is_risky);
      if (mistake.empty()) warn_of_word_list(item, label, text, is_risky);
    }
  }
  matcher.lacks_part |= value.has_skipped_part();
}

void read_plain_condition(const std::string& label, const ValueReader& value, MatchRisk risk,
                          LabelPatterns& all) {
  const bool is_risky = risk == MatchRisk::kTooFew;
  warn_of_mistake(value, label, mistake_in_label_name(label), is_risky);
  all[label] = read_patterns(label, value, is_risky);
}

}  // namespace

MatchRisk match_risk_of(const ValueReader& entry, const ValueReader& list) {
  const auto silences = [](const nlohmann::json& one) {
    return child(one, "ignore") == true || child(one, "notify") == false;
  };
  if (child(entry.json(), "private") == true) return MatchRisk::kTooFew;
  if (silences(entry.json())) return MatchRisk::kTooMany;
  const nlohmann::json& last = list.json().back();
  return silences(last) && child(last, "match").empty() ? MatchRisk::kTooFew : MatchRisk::kNone;
}

void warn_of_mistake(const ValueReader& value, std::string_view text, std::string_view mistake,
                     bool is_harmful) {
  if (!mistake.empty()) value.warn(quote_typed(text).append(" ").append(mistake), is_harmful);
}

std::shared_ptr<const re2::RE2> read_regex(const ValueReader& value, RegexBudget& budget) {
  re2::RE2::Options options(re2::RE2::Quiet);
  options.set_case_sensitive(false);
  options.set_dot_nl(true);
  options.set_max_mem(kRegexMemoryMax);
  // After an error, such as a spent budget, compiling would only waste time.
  auto regex = std::make_shared<const re2::RE2>(value.failed() ? "" : value.text(1, kRegexCharsMax),
                                                options);
  if (!regex->ok()) {
    value.fail(R"(expected a regular expression in RE2's syntax, such as "db-[0-9]+": )" +
               escape_control(regex->error()));
  }
  if (!value.is_stored()) charge_regex(*regex, value, budget);
  return regex;
}

bool LabelTest::holds(const Labels& labels) const {
  if (regex == nullptr) return matches_labels({{label, patterns}}, labels) != is_negated;
  std::vector<std::string_view> values = label_values(labels, label);
  if (values.empty()) values.emplace_back("");
  return is_negated != std::ranges::any_of(values, [&](std::string_view value) {
           return re2::RE2::FullMatch({value.data(), value.size()}, *regex);
         });
}

bool Matcher::matches(const Labels& labels) const {
  return matches_labels(patterns, labels) &&
         std::ranges::all_of(tests, [&](const LabelTest& test) { return test.holds(labels); });
}

bool Matcher::may_silence(const Labels& labels) const {
  const std::string_view source = label_value(labels, "integration");
  return (source != kUnreadableSource && source != kMailboxSource) ||
         patterns.contains("integration");
}

LabelPatterns read_label_patterns(const ValueReader& value) {
  LabelPatterns all;
  for (const std::string& label : value.keys())
    read_plain_condition(std::string(trim(label)), value[label], MatchRisk::kNone, all);
  return all;
}

// A skipped alternative of a plain pattern only narrows its condition.
Matcher read_matcher(const ValueReader& value, RegexBudget& budget, MatchRisk risk) {
  Matcher matcher;
  for (const std::string& key : value.keys()) {
    const std::string label(trim(key));
    if (value[key].json().is_object()) {
      read_label_tests(label, value[key], budget, risk, matcher);
    } else {
      read_plain_condition(label, value[key], risk, matcher.patterns);
    }
  }
  matcher.lacks_part |=
      value.has_skipped_part() && (!value.present() || value.keys().size() < value.json().size());
  return matcher;
}

void refuse_foreign_patterns(const ValueReader& value, const LabelPatterns& all) {
  for (const auto& [label, patterns] : all) {
    if (!is_plain_label_name(label)) value.fail(label, "expected the plain name of a label");
    const auto found = std::ranges::find_if(patterns, looks_like_regex);
    if (found == patterns.end()) continue;
    value.fail(label, quote_typed(*found) +
                          " looks like a regular expression, but only * is special here; write "
                          "alternatives as a list, and * in place of other special characters");
  }
}

}  // namespace slack::oncall
