#include "slack/features/alerts/front/dry_run.h"

#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/coverage.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/formats/mapping.h"
#include "slack/features/alerts/store/tested_labels.h"

namespace slack::alerts {

nlohmann::json explain_alerts(const Intake& intake, const Payload& payload) {
  nlohmann::json alerts = nlohmann::json::array();
  const AlertConfig& config = intake.config;
  oncall::OnCallSetup setup(intake.recording.context);
  for (const Alert& alert : payload.alerts) {
    const Rule rule = intake.rule_for(alert.labels);
    const Severity* severity = severity_for(intake.recording.settings, rule, alert.labels);
    std::set<std::string> playbooks;
    if (!rule.playbook.empty()) playbooks.insert(rule.playbook);
    for (const Playbook* playbook : config.playbooks_for(rule, severity))
      playbooks.insert(playbook->name);
    const Routing routing = intake.route(alert.labels);
    for (const Playbook& playbook : config.playbooks) {
      if (routing.opens_incident && !rule.ignore &&
          playbook.selects(config.traits_of(alert.labels, routing), config.settings))
        playbooks.insert(playbook.name);
    }
    std::set<std::string> paged = routing.policies;
    std::erase_if(paged, [&](const std::string& policy) { return !setup.reaches_anyone(policy); });
    const std::vector<std::string> problems = review_alert(config, routing, setup);
    if (const std::string fallback = config.safeguards.fallback_target();
        !problems.empty() && !routing.on_trial && setup.reaches_anyone(fallback))
      paged.insert(fallback);
    alerts.push_back({{"name", plain_text(alert_name(alert))},
                      {"status", alert.end ? "resolved" : "firing"},
                      {"rule", rule.position ? nlohmann::json(*rule.position) : nlohmann::json()},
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
    Alert& alert = payload.alerts.emplace_back(alert_to_route(intake, event, source));
    if (event.action == EventAction::kResolve) alert.end = alert.id.start;
  }
  return explain_alerts(intake, payload);
}

RouteResponse try_mapping(std::string_view request) {
  constexpr std::size_t kMappingBytesMax = 4096;  // Each regular expression takes time to compile.
  const nlohmann::json given = parse_json(request).value_or(nullptr);
  const auto written = parse_edited_file(string_at(given, "mapping"));
  if (!written) return error_response(400, "mapping: " + written.error().message);
  const std::string text = json_text(*written);
  if (text.size() > kMappingBytesMax)
    return error_response(400, "mapping: it can have 4096 bytes here");
  const auto mapping = parse_input(text, read_mapping);
  if (!mapping) return error_response(400, "mapping" + mapping.error().message.substr(1));
  const auto parsed = parse_sent_body(string_at(given, "body"));
  if (!parsed) return error_response(400, "body: " + parsed.error().message);
  const nlohmann::json& body = parsed->is_array() && !parsed->empty() ? parsed->front() : *parsed;
  const auto event = apply_mapping(*mapping, body);
  if (!event) return error_response(400, event.error().message);
  BodyReader reader(body);
  const char* status = event->action == EventAction::kResolve ? "resolved" : "firing";
  return json_response({{"status", event->action == EventAction::kIgnore ? "ignore" : status},
                        {"title", event->title},
                        {"key", event->key},
                        {"severity", event->severity},
                        {"labels", joined_labels(event->labels)},
                        {"recognized", mapping->recognizes(reader)},
                        {"mapping", *written}});
}

}  // namespace slack::alerts
