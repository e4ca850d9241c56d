// Selects alerts by their labels, for rules and the routes of services.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/value_reader.h"
#include "slack/base/text/labels.h"

namespace re2 {
class RE2;
}

namespace slack::oncall {

// The sources of alerts that stand in for others, whose labels are unknown.
inline constexpr std::string_view kUnreadableSource = "unreadable";
inline constexpr std::string_view kMailboxSource = "mailbox";

// A test of one label that plain patterns cannot express.
struct LabelTest {
  std::string label;
  bool is_negated = false;
  std::vector<std::string> patterns{};  // Alternatives. Empty if there is a `regex`.
  std::shared_ptr<const re2::RE2> regex{};

  [[nodiscard]] bool holds(const Labels& labels) const;
};

// All of its parts must hold.
struct Matcher {
  LabelPatterns patterns{};
  std::vector<LabelTest> tests{};
  bool lacks_part = false;  // It is stored, and has a condition that is not understood.

  [[nodiscard]] bool matches(const Labels& labels) const;
  // Only a condition on the source may silence an alert that stands in for others.
  [[nodiscard]] bool may_silence(const Labels& labels) const;
  [[nodiscard]] bool takes_all() const { return patterns.empty() && tests.empty(); }
};

// Limits the time that some expressions take together. An expression uses it up as far as its
// program is larger than its length suggests.
struct RegexBudget {
  int instructions_left = 5000;
};

// A mistyped pattern matches nothing, so its condition takes too few alerts, or too many if it is
// negated. This says which of the two would silence an alert or make it public.
enum class MatchRisk { kNone, kTooFew, kTooMany };

// `entry` is one of the rules or routes in `list`.
[[nodiscard]] MatchRisk match_risk_of(const ValueReader& entry, const ValueReader& list);

// Takes a result of pattern_mistakes.h for `text`, and does nothing if that is empty.
void warn_of_mistake(const ValueReader& value, std::string_view text, std::string_view mistake,
                     bool is_harmful);

// The result ignores case, and its dot matches a line break. A stored value may exceed the budget.
[[nodiscard]] std::shared_ptr<const re2::RE2> read_regex(const ValueReader& value,
                                                         RegexBudget& budget);
// Reads an object with a pattern, or a list of them, for each label. Warns of likely mistakes.
[[nodiscard]] LabelPatterns read_label_patterns(const ValueReader& value);
// A label can also have an object with "is", "not", "regex" and "not_regex".
[[nodiscard]] Matcher read_matcher(const ValueReader& value, RegexBudget& budget,
                                   MatchRisk risk = MatchRisk::kNone);
// Fails if a label's name or a plain pattern, as read from `value`, has another tool's operators.
void refuse_foreign_patterns(const ValueReader& value, const LabelPatterns& all);

}  // namespace slack::oncall
