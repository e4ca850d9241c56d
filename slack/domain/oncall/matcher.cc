#include "slack/domain/oncall/matcher.h"

#include <re2/re2.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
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

std::vector<std::string> read_patterns(const ValueReader& value) {
  std::vector<std::string> patterns;
  for (const ValueReader& item : one_or_several(value)) {
    patterns.push_back(item.json().is_boolean() ? item.json().dump()
                                                : to_lower(item.text(0, kPatternCharsMax)));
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
  value.fail(R"(with this one, the service's expressions are too slow; write + or * in place of )"
             R"(a count such as {200}, and avoid Unicode classes such as \pL)");
}

void read_label_tests(const std::string& label, const ValueReader& value, RegexBudget* budget,
                      Matcher& matcher) {
  value.expect_keys({"is", "not", "not_regex", "regex"});
  if (value.keys().empty())
    value.fail(R"(expected a test, such as {not: staging} or {regex: "db-.+"})");
  for (const std::string& key : value.keys()) {
    if (key == "is") matcher.patterns[label] = read_patterns(value[key]);
    if (key == "not") matcher.tests.push_back({label, true, read_patterns(value[key])});
    if (!key.ends_with("regex")) continue;
    for (const ValueReader& item : one_or_several(value[key])) {
      if (item.failed()) break;
      matcher.tests.push_back({label, key != "regex", {}, read_regex(item)});
      if (budget != nullptr && !item.is_stored())
        charge_regex(*matcher.tests.back().regex, item, *budget);
    }
  }
  matcher.lacks_part |= value.has_skipped_part();
}

}  // namespace

std::shared_ptr<const re2::RE2> read_regex(const ValueReader& value) {
  re2::RE2::Options options(re2::RE2::Quiet);
  options.set_case_sensitive(false);
  options.set_dot_nl(true);
  options.set_max_mem(kRegexMemoryMax);
  auto regex = std::make_shared<const re2::RE2>(value.text(1, kRegexCharsMax), options);
  if (!regex->ok()) {
    value.fail(R"(expected a regular expression in RE2's syntax, such as "db-[0-9]+": )" +
               escape_control(regex->error()));
  }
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
    all[std::string(trim(label))] = read_patterns(value[label]);
  return all;
}

// A skipped alternative of a plain pattern only narrows its condition.
Matcher read_matcher(const ValueReader& value, RegexBudget* budget) {
  Matcher matcher;
  for (const std::string& key : value.keys()) {
    const std::string label(trim(key));
    if (value[key].json().is_object()) {
      read_label_tests(label, value[key], budget, matcher);
    } else {
      matcher.patterns[label] = read_patterns(value[key]);
    }
  }
  matcher.lacks_part |=
      value.has_skipped_part() && (!value.present() || value.keys().size() < value.json().size());
  return matcher;
}

}  // namespace slack::oncall
