#include "slack/domain/alert/model/rules.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/alert/model/severity_names.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kRulesMax = 100;
constexpr std::size_t kRuleRolesMax = 10;
constexpr std::int64_t kStormIncidentsMax = 1000;
constexpr std::int64_t kStormMinutesMax = std::int64_t{24} * 60;

// Positions in the list of severities, for the label values that are in common use.
constexpr std::pair<std::string_view, std::size_t> kSeverityWords[] = {
    {"critical", 0}, {"crit", 0},    {"emergency", 0},   {"fatal", 0},    {"disaster", 0},
    {"page", 0},     {"p0", 0},      {"p1", 0},          {"sev0", 0},     {"error", 1},
    {"high", 1},     {"major", 1},   {"p2", 1},          {"warning", 2},  {"warn", 2},
    {"medium", 2},   {"minor", 2},   {"p3", 2},          {"moderate", 2}, {"info", 3},
    {"low", 3},      {"none", 3},    {"notice", 3},      {"ticket", 3},   {"p4", 3},
    {"p5", 3},       {"average", 2}, {"information", 3}, {"debug", 3}};

std::optional<std::size_t> position_of_word(std::string_view word) {
  for (const auto& [known, position] : kSeverityWords) {
    if (known == word) return position;
  }
  return std::nullopt;
}

// Without one of its conditions, a rule would take the alerts of later rules. A rule that ignores
// alerts may have meant fewer.
Rule::Understood understanding_of(const ValueReader& item, bool lacks_condition) {
  if (!item.has_skipped_part()) return Rule::Understood::kFully;
  const bool ignores = item["ignore"].json() == true || item["ignore"].has_skipped_part() ||
                       item["notify"].json() == false;
  return !item.present() || lacks_condition || ignores ? Rule::Understood::kTooLittle
                                                       : Rule::Understood::kItsConditions;
}

void read_people(const ValueReader& item, Rule& rule) {
  constexpr std::string_view kPerson = R"(the id of a user or a user group, such as "U012AB3CD")";
  if (item["lead"].json().is_object()) {
    item["lead"].expect_keys({"schedule"});
    rule.lead_schedule = oncall::read_name(item["lead"]["schedule"]);
  } else if (item["lead"].present()) {
    rule.lead = read_person_or_group_id(item["lead"], kPerson);
  }
  for (const std::string& key : item["roles"].keys()) {
    const ValueReader holder = item["roles"][key];
    const std::string role = casefold(trim(key));
    if (role.empty() || utf8_length(role) > kRoleCharsMax || role.contains('/')) {
      holder.fail("a role's name has 1 to " + std::to_string(kRoleCharsMax) +
                  " characters and no slash");
    }
    if (role == "lead") holder.fail(R"(put "lead" beside "roles", not in it)");
    rule.roles[role] = read_person_or_group_id(holder, kPerson);
  }
  if (rule.roles.size() > kRuleRolesMax) {
    item["roles"].fail("a rule has at most " + std::to_string(kRuleRolesMax) + " roles");
  }
}

Rule read_rule(const ValueReader& item, oncall::RegexBudget& budget, oncall::MatchRisk risk) {
  if (!item.present() && !item.has_skipped_part()) item.fail("expected an object");
  item.expect_keys({"ignore", "lead", "match", "notify", "page", "playbook", "private", "roles",
                    "service", "severity", "workspace"});
  Rule rule;
  rule.match = oncall::read_matcher(item["match"], budget, risk);
  rule.ignore = item["ignore"].present() && item["ignore"].boolean();
  rule.is_private =
      item["private"].present() ? item["private"].boolean() : item["private"].has_skipped_part();
  if (item["severity"].present()) rule.severity = to_lower(item["severity"].text(1, 16));
  if (const ValueReader playbook = item["playbook"]; playbook.present()) {
    rule.playbook = to_lower(playbook.text(1, 200));
    if (!is_setting_name(rule.playbook)) playbook.fail(kSettingNameRule);
  }
  if (item["workspace"].present()) {
    rule.workspace =
        read_slack_id(item["workspace"], "T", R"(a workspace's id, such as "T012AB3CD")");
  }
  if (item["page"].present()) rule.page = oncall::read_name(item["page"]);
  if (rule.ignore && !rule.page.empty())
    item["page"].fail("a rule that ignores alerts cannot page");
  if (const ValueReader service = item["service"]; service.json().is_object()) {
    service.expect_keys({"label"});
    rule.service_label = trim(service["label"].text(1, 200));
  } else if (service.present()) {
    rule.service = oncall::read_name(service);
  }
  if (rule.ignore && item["service"].present())
    item["service"].fail("a rule that ignores alerts cannot have a service");
  rule.notifies = !item["notify"].present() || item["notify"].boolean();
  if (!rule.notifies && !rule.page.empty())
    item["page"].fail("a rule with `notify: false` cannot page");
  read_people(item, rule);
  const bool has_user = PersonId(rule.lead).is_person() || !rule.lead_schedule.empty() ||
                        std::ranges::any_of(rule.roles, [](const auto& role) {
                          return PersonId(role.second).is_person();
                        });
  // A stored rule stays private, even if its people are not understood.
  if (rule.is_private && !has_user && !item.is_stored()) {
    item["private"].fail(R"(nobody could see the incident; name a user in "lead" or "roles")");
  }
  // A private rule that never matches makes a public channel.
  if (rule.is_private && !item.is_stored())
    oncall::refuse_foreign_patterns(item["match"], rule.match.patterns);
  rule.understood = understanding_of(item, rule.match.lacks_part);
  return rule;
}

// Whether `later` matches a value of a repeated label that `first` has a condition on, and does not
// match. The two rules then concern different aspects of the alert.
bool matches_another_value(const Rule& first, const Rule& later, const Labels& labels) {
  return std::ranges::any_of(labels, [&](const auto& label) {
    const auto verdict = [&](const Rule& rule) -> std::optional<bool> {
      for (const auto& condition : rule.match.patterns) {
        if (equal_ignoring_case(condition.first, label.first))
          return matches_labels({condition}, {label});
      }
      return std::nullopt;
    };
    return verdict(first) == false && verdict(later) == true;
  });
}

// The part that is not understood may be a condition, or say whom to page.
bool can_be_overruled(const Rule& rule) {
  return rule.ignore || !rule.notifies ||
         (rule.understood != Rule::Understood::kFully && !rule.routes());
}

// Whether `later` takes an alert that both rules match. REQUIRES can_be_overruled(first).
bool overrules(const Rule& later, const Rule& first, const Labels& labels) {
  if (first.ignore || !first.notifies)
    return !later.ignore && matches_another_value(first, later, labels);
  return later.routes();
}

// Of several severities, rules see only the highest.
Labels without_lower_severities(Labels labels) {
  const auto position = [](const auto& label) -> std::optional<std::size_t> {
    if (!equal_ignoring_case(label.first, "severity")) return std::nullopt;
    return position_of_word(to_lower(label.second));
  };
  std::size_t highest = SIZE_MAX;
  for (const auto& label : labels) highest = std::min(highest, position(label).value_or(SIZE_MAX));
  std::erase_if(labels, [&](const auto& label) { return position(label) > highest; });
  return labels;
}

std::optional<std::size_t> position_for(const std::vector<Rule>& rules, const Labels& labels) {
  if (label_values(labels, "severity").size() > 1) {
    const Labels highest = without_lower_severities(labels);
    if (highest.size() < labels.size()) return position_for(rules, highest);
  }
  std::optional<std::size_t> chosen;
  for (std::size_t i = 0; i < rules.size() && (!chosen || can_be_overruled(rules[*chosen])); ++i) {
    const Rule& rule = rules[i];
    if (rule.understood == Rule::Understood::kTooLittle) continue;
    if (chosen && !overrules(rule, rules[*chosen], labels)) continue;
    if ((rule.ignore || !rule.notifies) && !rule.match.may_silence(labels)) continue;
    if (rule.match.matches(labels)) chosen = i;
  }
  return chosen;
}

}  // namespace

void adopt_privacy(const Rule& other, Rule& chosen) {
  if (chosen.is_private || !other.is_private) return;
  chosen.is_private = true;
  chosen.lead = other.lead;
  chosen.lead_schedule = other.lead_schedule;
  chosen.roles.insert(other.roles.begin(), other.roles.end());
}

Rule Rules::rule_for(const Labels& labels) const {
  const auto position = position_for(rules, labels);
  Rule chosen = position ? rules[*position] : Rule();
  chosen.position = position;
  for (const Rule& other : rules) {
    if (other.is_private && other.match.matches(labels)) adopt_privacy(other, chosen);
  }
  if (labels.contains(kOtherBytesLabel)) {
    for (const Rule& other : rules) adopt_privacy(other, chosen);
  }
  if (const auto assumed = with_default_priority(labels)) adopt_privacy(rule_for(*assumed), chosen);
  return chosen;
}

std::optional<Labels> with_default_priority(const Labels& labels) {
  if (label_value(labels, "integration") != "opsgenie" || !label_value(labels, "severity").empty())
    return std::nullopt;
  Labels assumed = labels;
  set_label(assumed, "severity", "P3");
  return assumed;
}

bool may_overlap(const Rule& a, const Rule& b) {
  const auto may_agree = [](const std::string& one, const std::string& other) {
    const bool both_open = one.contains('*') && other.contains('*');
    return both_open || matches_pattern(one, other) || matches_pattern(other, one);
  };
  return std::ranges::all_of(a.match.patterns, [&](const auto& condition) {
    const auto theirs = b.match.patterns.find(condition.first);
    return theirs == b.match.patterns.end() ||
           std::ranges::find_first_of(condition.second, theirs->second, may_agree) !=
               condition.second.end();
  });
}

Rules read_rules(const ValueReader& root) {
  root.expect_keys({"rules", "storm"});
  Rules rules;
  oncall::RegexBudget budget;
  if (root["rules"].present()) {
    for (const ValueReader& item : root["rules"].items(0, kRulesMax)) {
      rules.rules.push_back(read_rule(item, budget, oncall::match_risk_of(item, root["rules"])));
    }
  }
  root["storm"].expect_keys({"max_incidents", "minutes"});
  if (const ValueReader count = root["storm"]["max_incidents"]; count.present()) {
    rules.storm.incidents = static_cast<std::size_t>(count.integer(1, kStormIncidentsMax));
  }
  if (const ValueReader minutes = root["storm"]["minutes"]; minutes.present()) {
    rules.storm.period = std::chrono::minutes(minutes.integer(1, kStormMinutesMax));
  }
  return rules;
}

std::vector<std::string_view> severity_words_at(std::size_t position) {
  std::vector<std::string_view> words;
  for (const auto& [word, own] : kSeverityWords) {
    if (own == position) words.push_back(word);
  }
  return words;
}

const Severity* severity_of_word(const Settings& settings, const std::string& word) {
  if (const Severity* named = find_severity(settings, word)) return named;
  const auto position = position_of_word(word);
  if (!position) return nullptr;
  return &settings.severities.at(std::min(*position, settings.severities.size() - 1));
}

const Severity* severity_for(const Settings& settings, const Rule& rule, const Labels& labels) {
  if (const Severity* chosen = find_severity(settings, rule.severity)) return chosen;
  const Severity* highest = nullptr;  // The list of severities starts with the highest.
  for (const std::string_view value : label_values(labels, "severity")) {
    const Severity* one = severity_of_word(settings, to_lower(value));
    if (one != nullptr && (highest == nullptr || one < highest)) highest = one;
  }
  return highest;
}

}  // namespace slack::alerts
