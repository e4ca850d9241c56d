#include "slack/features/alerts/hooks.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>

#include "crdt/base/duration.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/alert/coverage.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/domain/alert/model/self_alerts.h"
#include "slack/domain/oncall/entries/spelling.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/review.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/domain/oncall/teams.h"
#include "slack/features/alerts/formats/mapping.h"
#include "slack/features/alerts/heartbeats/heartbeat.h"
#include "slack/features/alerts/heartbeats/routes.h"
#include "slack/features/alerts/heartbeats/sender.h"
#include "slack/features/alerts/mail/mailbox.h"
#include "slack/features/alerts/self/checks.h"
#include "slack/features/alerts/show/placement.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::alerts {
namespace {

struct RuleProblem {
  std::string text;  // Starts with the JSON path.
  bool refused = false;
};

std::string rule_path(std::size_t index) { return "$.rules[" + std::to_string(index) + ']'; }

// Whether `earlier` takes every alert that `later` matches. It can miss such a pair.
bool shadows(const Rule& earlier, const Rule& later) {
  return earlier.match.tests.empty() &&
         std::ranges::all_of(earlier.match.patterns, [&](const auto& condition) {
           const auto other = later.match.patterns.find(condition.first);
           return other != later.match.patterns.end() &&
                  std::ranges::all_of(other->second, [&](const std::string& value) {
                    return std::ranges::any_of(condition.second, [&](const std::string& pattern) {
                      return value.empty() ? pattern.empty() : matches_pattern(pattern, value);
                    });
                  });
         });
}

std::vector<RuleProblem> find_rule_problems(std::string_view json) {
  const auto parsed = parse_input(json, read_rules);
  if (!parsed) return {{parsed.error().message, true}};
  const nlohmann::json stored = parse_json(json).value_or(nullptr);
  const std::vector<Rule>& rules = parsed->rules;
  std::vector<RuleProblem> problems;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const std::string path = rule_path(i);
    const auto is_null = [&](const char* key) {
      const nlohmann::json* value = member(stored.at("rules").at(i), key);
      return value != nullptr && value->is_null();
    };
    if (is_null("private")) {
      problems.push_back({path + ".private: expected true or false, found null", true});
    }
    if (is_null("match")) {
      problems.push_back(
          {path + ".match: expected labels, found null; leave it out to take every alert", true});
    } else if (rules[i].ignore && rules[i].match.takes_all()) {
      problems.push_back({path + ": this rule ignores every alert that no earlier rule takes"});
    }
    // A private rule makes its alerts private in any place.
    const Rule& rule = rules[i];
    if (rule.is_private && !rule.routes() && rule.severity.empty() && rule.playbook.empty())
      continue;
    for (std::size_t earlier = 0; earlier < i; ++earlier) {
      const Rule& other = rules[earlier];
      if (is_for_self_alerts(rule) != is_for_self_alerts(other) || !shadows(other, rule)) continue;
      problems.push_back({crdt::concat(
          path,
          rule.is_private ? ": this rule only makes alerts private" : ": this rule never applies",
          ", because rules[", std::to_string(earlier), "] comes first")});
      break;
    }
  }
  return problems;
}

crdt::Result<void> validate_rules(std::string_view, std::string_view json) {
  for (const RuleProblem& problem : find_rule_problems(json)) {
    if (problem.refused) return crdt::Error(escape_control(problem.text));
  }
  return {};
}

void review_rules(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  for (const RuleProblem& problem : find_rule_problems(preview.value(kRulesKey)))
    warnings.push_back("$.alerts" + problem.text.substr(1));
}

// The time from an alert's first report until the policy's last step has gone unanswered.
std::chrono::seconds policy_length(const oncall::Policy& policy) {
  std::chrono::seconds length = policy.delay;
  for (std::size_t i = 0; i < policy.total_steps(); ++i) length += policy.step(i).wait;
  return length;
}

void review_close_after(const ApplyPreview& preview, const AlertConfig& config,
                        oncall::OnCallSetup& setup, std::vector<std::string>& warnings) {
  for (const auto& [name, service] : config.services) {
    const std::chrono::seconds limit = service.close_after.value_or(std::chrono::seconds(0));
    if (limit.count() == 0) continue;
    for (const std::string& policy : service.policies()) {
      if (!child(preview.file, "services").contains(name) &&
          !child(preview.file, "policies").contains(policy))
        continue;
      const auto length = policy_length(setup.policy_for(policy).value_or(oncall::Policy()));
      if (limit >= length) continue;
      std::string& text = warnings.emplace_back("$.services." + name);
      text += ".close_after: " + crdt::compact_duration(limit) + " is shorter than the policy ";
      text += policy + ", which takes " + crdt::compact_duration(length);
      text += ", so an alert that is reported once can close before everyone is paged";
    }
  }
}

// Any of several sections can break a route.
void review_coverage(work::Steps& steps, const ApplyPreview& preview,
                     std::vector<std::string>& warnings) {
  const bool concerned = std::ranges::any_of(
      std::array{"alerts", "heartbeats", "people", "playbooks", "policies", "safeguards",
                 "schedules", "services", "settings", "teams"},
      [&](const char* section) { return member(preview.file, section) != nullptr; });
  if (preview.peer == nullptr || !concerned) return;
  struct Review {
    oncall::OnCallSetup setup;
    AlertConfig config;
    Findings findings{};
  };
  const auto own = std::make_shared<Review>(oncall::OnCallSetup(preview), alert_config_of(preview));
  review_routes(steps, own->config, own->setup, /*has_unrouted_alert=*/false, own->findings);
  steps.then([own, &preview, &warnings] {
    for (const Finding& finding : own->findings) {
      // The review of a change's mistakes has these two, with their places in the file.
      if (finding.code == "unknown-severity" || finding.code == "high-severity-is-quiet") continue;
      // That note concerns only a change that removes the fallback.
      if (finding.code != "no-fallback" ||
          !oncall::OnCallSetup(*preview.peer).safeguards().fallback.empty())
        warnings.push_back(finding.message);
    }
    review_close_after(preview, own->config, own->setup, warnings);
  });
}

// Stored rules can have what `muster apply` refuses now.
Findings check_stored_rules(const nlohmann::json& response) {
  Findings findings;
  for (const nlohmann::json& entry : child(response, "keys")) {
    if (string_at(entry, "key") != kRulesKey) continue;
    for (const RuleProblem& problem : find_rule_problems(json_text(child(entry, "value")))) {
      findings.push_back({"broken-alert-rule",
                          "In the key incident/alerts, " + escape_control(problem.text),
                          "Correct the rule with `muster apply`, and try it with `muster alerts "
                          "test`",
                          problem.refused});
    }
  }
  return findings;
}

// Returns the words that a mapping's severity can give, by the value that selects each.
std::map<std::string, std::string> constant_severities(const nlohmann::json& severity) {
  std::map<std::string, std::string> words;
  if (severity.is_primitive()) words[""] = scalar_text(severity);
  for (const auto& entry : child(severity, "map").items())
    words[entry.key()] = scalar_text(entry.value());
  return words;
}

// Stored alerts keep the severity that the former mapping gave them, so no preview shows this.
void review_quieted_sources(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  if (preview.peer == nullptr || child(preview.file, "sources").empty()) return;
  const AlertConfig config = alert_config_of(preview);
  const auto is_quiet = [&](const std::string& word) {
    return !config.is_urgent({}, severity_for(config.settings, {}, {{"severity", word}}));
  };
  users::SharedReader stored(*preview.peer);
  for (const auto& entry : child(preview.file, "sources").items()) {
    const nlohmann::json former = stored.json(kSourceKeys, to_lower(trim(entry.key())));
    auto before = constant_severities(child(former, "severity"));
    for (const auto& [value, word] : constant_severities(child(entry.value(), "severity"))) {
      if (former.is_null() || !is_quiet(word) ||
          is_quiet(before.try_emplace(value, value).first->second))
        continue;
      std::string which =
          value == "*" ? "its other alerts" : "its alerts with " + quote_typed(value);
      if (value.empty()) which = "all of its alerts";
      warnings.push_back(crdt::concat("$.sources.", entry.key(), ".severity: ", which, " become ",
                                      quote_typed(word),
                                      ", which wakes nobody unless their service lists it under "
                                      "`urgent`"));
    }
  }
}

// People may have closed the incident of such a heartbeat, so that nothing else shows it.
Findings check_heartbeats(const nlohmann::json& response) {
  std::vector<std::string> missing;
  for (const nlohmann::json& one : child(response, "heartbeats")) {
    if (string_at(one, "state") == "missing") missing.push_back(string_at(one, "name"));
  }
  if (missing.empty()) return {};
  return {with_self_alert(
      SelfAlert::kNever,
      {"missing-heartbeat", "These heartbeats are missing: " + escape_control(comma_list(missing)),
       "Repair the jobs that send them, or delete them with `muster apply`"})};
}

constexpr std::size_t kSourcesMax = 200;
constexpr std::size_t kServicesMax = 2000;  // Every peer keeps them all in memory.

// The preview knows only the keys with which a monitor has sent an alert.
void review_services(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  if (preview.peer == nullptr) return;
  oncall::OnCallSetup stored(*preview.peer);
  oncall::OnCallSetup planned(preview);
  for (const auto& entry : child(preview.file, "services").items()) {
    const auto before = stored.service(entry.key());
    const auto after = planned.service(entry.key());
    if (!before || !after) continue;
    if (!std::ranges::includes(after->keys, before->keys))
      warnings.push_back("$.services." + entry.key() +
                         ": it loses a key, so a monitor that sends with it will be refused");
  }
}

crdt::Result<void> admit_services(const ApplyPreview& preview) {
  const nlohmann::json& listed = child(preview.file, "services");
  if (listed.empty()) return {};
  std::map<std::string, std::string> owners;  // Of the keys.
  const AlertConfig config = alert_config_of(preview);
  for (const auto& [name, service] : config.services) {
    const std::string path = "$.services." + name;
    for (const std::string& key : service.keys) {
      const auto [owner, added] = owners.try_emplace(key, name);
      if (!added && (listed.contains(name) || listed.contains(owner->second)))
        return crdt::Error(path + ".keys: the service " + owner->second + " has the same key");
    }
  }
  return {};
}

crdt::Result<void> validate_source(std::string_view name, std::string_view json) {
  for (const std::string_view taken :
       {"alertmanager", "grafana", "heartbeat", "heartbeats", "opsgenie", "pagerduty"}) {
    if (name == taken && json != "null") return crdt::Error("$: this name is reserved");
  }
  return validate_named<read_mapping>(name, json);
}

}  // namespace

Hooks alert_hooks() {
  return {.shared_keys = {{.key = kRulesKey,
                           .validate = validate_rules,
                           .read = read_rules,
                           .section = "alerts",
                           .review = in_one_step<&review_rules>,
                           .resolve = users::resolve_to_ids},
                          {.key = oncall::kServiceKeys,
                           .validate = validate_named<oncall::read_service>,
                           .read = oncall::read_service,
                           .respell = oncall::respell_service,
                           .section = "services",
                           .count_max = kServicesMax,
                           .review = in_one_step<&review_services>,
                           .admit = admit_services,
                           .is_merged = true,
                           .authorize = oncall::authorize_manager},
                          {.key = oncall::kSafeguardsKey,
                           .validate = validate_single<oncall::read_safeguards>,
                           .read = oncall::read_safeguards,
                           .section = "safeguards",
                           .review = review_coverage},
                          {.key = kSourceKeys,
                           .validate = validate_source,
                           .read = read_mapping,
                           .section = "sources",
                           .count_max = kSourcesMax,
                           .review = in_one_step<&review_quieted_sources>},
                          {.key = kHeartbeatKeys,
                           .validate = validate_named<read_heartbeat>,
                           .read = read_heartbeat,
                           .respell = oncall::respell_times,
                           .section = "heartbeats",
                           .count_max = kHeartbeatsMax}},
          .config_sections = {heartbeat_config_section()},
          .health_checks = {{"/config?prefix=incident/alerts", check_stored_rules},
                            {kHeartbeatListPath, check_heartbeats},
                            {kSelfWarningsPath, listed_warnings},
                            {kMailboxPath, check_mailbox_status}},
          .requests_max = 2};
}

}  // namespace slack::alerts
