// Which rule takes an alert that has repeated labels, or when a stored rule is partly understood.
#include "slack/domain/alert/model/rules.h"

#include <gtest/gtest.h>

namespace slack::alerts {
namespace {

// `first` is followed by a rule that pages "all" for every alert.
Rule chosen_rule(const std::string& first, const Labels& labels) {
  const std::string rules = R"({"rules": [)" + first + R"(, {"page": "all"}]})";
  return parse_stored(rules, read_rules).value().rule_for(labels);
}

const Labels kTwoScopes{{"scope", "security"}, {"scope", "notice"}};

TEST(RuleChoice, ALaterPrivateRuleKeepsTheAlertPrivate) {
  const std::string rules = R"({"match": {"scope": "notice"}, "page": "ops"},
                               {"match": {"scope": "*i*"}, "private": true, "lead": "U2"})";
  const Rule rule = chosen_rule(rules, kTwoScopes);
  EXPECT_EQ(std::tie(rule.page, rule.is_private, rule.lead), std::tuple("ops", true, "U2"));
  EXPECT_TRUE(chosen_rule(rules, {{"scope", "notice"}}).is_private);
  EXPECT_FALSE(chosen_rule(rules, {{"scope", "other"}}).is_private);
}

TEST(RuleChoice, ARuleOnAnotherValueOverrulesIgnore) {
  const std::string ignore = R"({"match": {"scope": "notice"}, "ignore": true})";
  EXPECT_TRUE(chosen_rule(ignore, kTwoScopes).ignore);
  EXPECT_EQ(
      chosen_rule(ignore + R"(, {"match": {"scope": "security"}, "page": "sec"})", kTwoScopes).page,
      "sec");
}

TEST(RuleChoice, RulesSeeOnlyTheHighestSeverity) {
  const std::string ignore = R"({"match": {"severity": "info"}, "ignore": true})";
  EXPECT_EQ(chosen_rule(ignore, {{"severity", "info"}, {"severity", "critical"}}).page, "all");
  EXPECT_TRUE(chosen_rule(ignore, {{"severity", "info"}, {"severity", "low"}}).ignore);
}

TEST(RuleChoice, APartlyUnderstoodRuleKeepsNoAlertFromPaging) {
  for (const char* rule : {R"({"ignore": {"until": "noon"}})", R"({"page": ["a", "b"]})",
                           R"({"unless": {"env": "prod"}, "severity": "4"})"}) {
    EXPECT_EQ(chosen_rule(rule, kTwoScopes).page, "all") << rule;
  }
  EXPECT_EQ(
      chosen_rule(R"({"match": {"scope": ["security", {}]}, "page": "sec"})", kTwoScopes).page,
      "sec");
}

TEST(RuleChoice, APartlyUnderstoodRuleMakesNoAlertPublic) {
  for (const char* rule : {R"({"match": {"scope": "security", "env": {}}, "private": true})",
                           R"({"match": {"scope": "security"}, "private": "team"})"}) {
    EXPECT_TRUE(chosen_rule(rule, kTwoScopes).is_private) << rule;
    EXPECT_FALSE(chosen_rule(rule, {{"scope", "notice"}}).is_private) << rule;
  }
}

}  // namespace
}  // namespace slack::alerts
