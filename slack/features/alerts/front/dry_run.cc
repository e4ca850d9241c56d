#include "slack/features/alerts/front/dry_run.h"

#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/coverage.h"
#include "slack/domain/alert/wording.h"

namespace slack::alerts {

nlohmann::json explain_alerts(const Intake& intake, const Payload& payload) {
  nlohmann::json alerts = nlohmann::json::array();
  const AlertConfig& config = intake.config;
  oncall::OnCallSetup setup(intake.recording.context);
  for (const Alert& alert : payload.alerts) {
    const auto position = config.rules.position_for(alert.labels);
    const Rule& rule = config.rules.rule_for(alert.labels);
    const Severity* severity = severity_for(intake.recording.settings, rule, alert.labels);
    std::set<std::string> playbooks;
    if (!rule.playbook.empty()) playbooks.insert(rule.playbook);
    for (const Playbook* playbook : config.playbooks_for(rule, severity))
      playbooks.insert(playbook->name);
    const Routing routing = intake.route(alert.labels);
    std::set<std::string> paged = routing.policies;
    std::erase_if(paged, [&](const std::string& policy) { return !setup.reaches_anyone(policy); });
    const std::vector<std::string> problems = review_alert(config, routing, setup);
    if (!problems.empty() && !routing.on_trial && !config.safeguards.fallback.empty())
      paged.insert(config.safeguards.fallback);
    alerts.push_back({{"name", plain_text(alert_name(alert))},
                      {"status", alert.end ? "resolved" : "firing"},
                      {"rule", position ? nlohmann::json(*position) : nlohmann::json()},
                      {"labels", joined_labels(alert.labels)},
                      {"ignore", rule.ignore},
                      {"severity", text_or_null(severity == nullptr ? "" : severity->label)},
                      {"lead", text_or_null(lead_of(intake, rule))},
                      {"page", text_or_null(comma_list(paged))},
                      {"service", text_or_null(routing.service)},
                      {"urgent", routing.is_urgent},
                      {"problems", problems},
                      {"roles", rule.roles},
                      {"playbook", text_or_null(comma_list(playbooks))},
                      {"private", rule.is_private},
                      {"workspace", rule.workspace}});
  }
  return alerts;
}

nlohmann::json explain_event(const Intake& intake, const AlertEvent& event,
                             std::string_view source) {
  Payload payload;
  if (event.action != EventAction::kIgnore && !event.title.empty()) {
    Alert& alert = payload.alerts.emplace_back(alert_of(event, source));
    if (event.action == EventAction::kResolve) alert.end = alert.id.start;
  }
  return explain_alerts(intake, payload);
}

}  // namespace slack::alerts
