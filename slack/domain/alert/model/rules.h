// The operator's rules for alerts, from replicated config. See docs/reference/configuration.md.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/domain/alert/model/alert.h"
#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/domain/oncall/entries/matcher.h"

namespace slack::alerts {

// An alert has this label if its sender's bytes were not all text. No rule could match those.
inline constexpr const char* kOtherBytesLabel = "undecoded_bytes";

struct Rule {
  oncall::Matcher match;
  bool ignore = false;
  std::string severity;  // A name or a label, in lower case. Empty leaves it to the alert.
  std::string playbook;
  std::string lead;
  std::map<std::string, std::string> roles;  // Users by role.
  std::string workspace{kDefaultWorkspace};
  bool is_private = false;
  std::string page{};           // A policy.
  std::string lead_schedule{};  // In place of `lead`: whoever is on call.
  std::string service{};
  std::string service_label{};  // In place of `service`: the label whose value names it.
  bool notifies = true;         // Otherwise its alerts are shown, and page nobody.
  // For a stored rule with a part that this release does not understand.
  enum class Understood { kFully, kItsConditions, kTooLittle };
  Understood understood = Understood::kFully;
  std::optional<std::size_t> position{};  // In the list, if Rules::rule_for() has chosen it.

  [[nodiscard]] bool has_service() const { return !service.empty() || !service_label.empty(); }
  // Whether it says whom to page.
  [[nodiscard]] bool routes() const { return !page.empty() || has_service(); }
};

// Alerts open at most `incidents` incidents in any `period`.
struct StormLimit {
  std::size_t incidents = 10;
  std::chrono::minutes period{10};
};

struct Rules {
  std::vector<Rule> rules;
  StormLimit storm;

  // Returns the rule that takes the alert, or the default one. That is the first that matches,
  // unless it would silence the alert for a doubtful reason. It is private if any rule that matches
  // is, or with kOtherBytesLabel, if any rule is. Conditions compare the monitor's own word for a
  // severity; see AlertConfig::rule_for().
  [[nodiscard]] Rule rule_for(const Labels& labels) const;
};

// Opsgenie takes an alert without a priority for P3, and setups rely on that. Returns the labels of
// such an alert with that priority, or nothing for any other alert.
[[nodiscard]] std::optional<Labels> with_default_priority(const Labels& labels);

// If only `other` is private, makes `chosen` private too, with the people who can see it.
void adopt_privacy(const Rule& other, Rule& chosen);

// Whether some alert may match both rules.
[[nodiscard]] bool may_overlap(const Rule& a, const Rule& b);

// Accepts all rules that any release has stored. The feature checks new ones more strictly.
[[nodiscard]] Rules read_rules(const ValueReader& root);

// Takes a name, a label, or a word in common use such as "critical", in lower case. Returns nullptr
// for anything else.
[[nodiscard]] const Severity* severity_of_word(const Settings& settings, const std::string& word);
// Returns the rule's severity, or else the highest in the alert's "severity" label, or nullptr.
[[nodiscard]] const Severity* severity_for(const Settings& settings, const Rule& rule,
                                           const Labels& labels);

}  // namespace slack::alerts
