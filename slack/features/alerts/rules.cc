#include "slack/features/alerts/rules.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/oncall/values.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kRulesMax = 100;  // About as many as fit in a config value.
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

const Severity* severity_of_word(const Settings& settings, const std::string& word) {
  if (const Severity* named = find_severity(settings, word)) return named;
  for (const auto& [known, position] : kSeverityWords) {
    if (known != word) continue;
    return &settings.severities.at(std::min(position, settings.severities.size() - 1));
  }
  return nullptr;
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
    if (role.empty() || utf8_length(role) > kRoleCharsMax || role.find('/') != std::string::npos) {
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

Rule read_rule(const ValueReader& item) {
  if (!item.present() && !item.has_skipped_part()) item.fail("expected an object");
  item.expect_keys(
      {"ignore", "lead", "match", "page", "playbook", "private", "roles", "severity", "workspace"});
  Rule rule;
  rule.match = oncall::read_label_patterns(item["match"]);
  rule.ignore = item["ignore"].present() && item["ignore"].boolean();
  rule.is_private = item["private"].present() && item["private"].boolean();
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
  read_people(item, rule);
  const bool has_user = PersonId(rule.lead).is_person() || !rule.lead_schedule.empty() ||
                        std::ranges::any_of(rule.roles, [](const auto& role) {
                          return PersonId(role.second).is_person();
                        });
  // A stored rule stays private, even if its people are not understood.
  if (rule.is_private && !has_user && !item.is_stored()) {
    item["private"].fail(R"(nobody could see the incident; name a user in "lead" or "roles")");
  }
  // A skipped part may be a condition. Without it, the rule would take the alerts of later rules,
  // or ignore alerts that should page.
  rule.is_skipped = item["match"].has_skipped_part() ||
                    (item.has_skipped_part() && (rule.ignore || !item.present()));
  return rule;
}

}  // namespace

std::optional<std::size_t> Rules::position_for(const Labels& labels) const {
  const auto found = std::ranges::find_if(rules, [&](const Rule& rule) {
    return !rule.is_skipped && matches_labels(rule.match, labels);
  });
  if (found == rules.end()) return std::nullopt;
  return static_cast<std::size_t>(found - rules.begin());
}

const Rule& Rules::rule_for(const Labels& labels) const {
  static const Rule kDefault;
  const auto position = position_for(labels);
  return position ? rules[*position] : kDefault;
}

Rules read_rules(const ValueReader& root) {
  root.expect_keys({"rules", "storm"});
  Rules rules;
  if (root["rules"].present()) {
    for (const ValueReader& item : root["rules"].items(0, kRulesMax)) {
      rules.rules.push_back(read_rule(item));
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
