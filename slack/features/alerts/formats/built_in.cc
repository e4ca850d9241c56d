#include "slack/features/alerts/formats/built_in.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kGenericMapping = R"json({
  "title": "${title}",
  "key": "${key}",
  "status": "${status}",
  "severity": "${severity}",
  "description": "${description}",
  "url": "${url}",
  "labels_from": "${labels}"
})json";

// A test or a notice about a certificate has only "msg". The monitor's URL can hold a password.
constexpr std::string_view kUptimeKumaMapping = R"json({
  "title": ["${monitor.name} is down", "${msg}"],
  "key": "${monitor.id}",
  "status": {"from": "${heartbeat.status}",
             "map": {"0": "firing", "1": "resolved", "": "firing", "*": "ignore"}},
  "severity": {"from": "${heartbeat.status}", "map": {"": "info", "*": "error"}},
  "description": "${heartbeat.msg}",
  "labels": {"monitor": "${monitor.name}", "type": "${monitor.type}",
             "hostname": "${monitor.hostname}"},
  "labels_from": "${monitor.tags}"
})json";

// The body is the parameters of a webhook media type, which docs/guides/sources.md lists. A macro
// that does not apply to an event, such as an internal one, arrives unexpanded.
constexpr std::string_view kZabbixMapping = R"json({
  "title": ["${event_name}", "${Subject}"],
  "key": "${event_id}",
  "status": {"from": ["${event_value} ${event_update_status}", "${event_value}"],
             "map": {"0": "resolved", "0 0": "resolved", "0 1": "resolved", "1 1": "ignore",
                     "0 {EVENT.UPDATE.STATUS}": "resolved", "0 *UNKNOWN*": "resolved",
                     "*": "firing"}},
  "severity": {"from": "${event_nseverity}",
               "map": {"1": "info", "2": "warning", "3": "average", "4": "high", "5": "disaster",
                       "*": ""}},
  "description": ["${event_opdata}", "${Message}"],
  "url": "${zabbix_url}/tr_events.php?triggerid=${trigger_id}&eventid=${event_id}",
  "labels": {"host": "${host_name}"},
  "labels_from": "${event_tags}"
})json";

// An internal integration's issue alerts, metric alerts and issues, and the older webhook plug-in.
constexpr std::string_view kSentryMapping = R"json({
  "title": ["${data.metric_alert.alert_rule.name}", "${data.description_title}",
            "${data.event.title}", "${data.issue.title}", "${event.title}", "${message}"],
  "key": ["metric-${data.metric_alert.alert_rule.id}", "metric-${data.metric_alert.id}",
          "issue-${data.event.issue_id}", "issue-${data.issue.id}", "issue-${id}"],
  "status": {"from": "${action}",
             "map": {"triggered": "firing", "critical": "firing", "warning": "firing",
                     "resolved": "resolved", "ignored": "resolved", "archived": "resolved",
                     "": "firing", "*": "ignore"}},
  "severity": {"from": ["${data.event.level}", "${data.issue.level}", "${level}", "${action}"],
               "map": {"triggered": "error"}},
  "description": ["${data.description_text}", "${data.event.culprit}", "${culprit}"],
  "url": ["${data.web_url}", "${data.event.web_url}", "${data.issue.web_url}", "${url}"],
  "labels": {"project": ["${data.metric_alert.alert_rule.projects.0}", "${project_slug}",
                         "${data.issue.project.slug}", "${data.event.project}"],
             "environment": "${data.metric_alert.alert_rule.environment}",
             "rule": "${data.triggered_rule}"},
  "labels_from": ["${data.event.tags}", "${event.tags}"]
})json";

// SNS wraps the alarm in "Message" unless raw delivery is on, and may reorder notifications. A
// request to confirm the subscription becomes an alert with the link, because Muster fetches no
// address that a sender names.
constexpr std::string_view kCloudWatchMapping = R"json({
  "title": ["${Message.AlarmName}", "${AlarmName}", "${Subject}", "${Message}"],
  "key": ["${Message.AlarmArn}", "${AlarmArn}",
          "${Message.AWSAccountId} ${Message.Region} ${Message.AlarmName}", "${MessageId}"],
  "status": {"from": ["${Message.NewStateValue}", "${NewStateValue}", "${Type}"],
             "map": {"OK": "resolved", "INSUFFICIENT_DATA": "ignore",
                     "UnsubscribeConfirmation": "ignore", "*": "firing"}},
  "severity": {"from": "${Type}", "map": {"SubscriptionConfirmation": "info", "*": "error"}},
  "time": ["${Message.StateChangeTime}", "${StateChangeTime}"],
  "description": ["${Message.AlarmDescription} - ${Message.NewStateReason}",
                  "${AlarmDescription} - ${NewStateReason}", "${Message.NewStateReason}",
                  "${NewStateReason}", "${Message}"],
  "url": "${SubscribeURL}",
  "labels": {"account": ["${Message.AWSAccountId}", "${AWSAccountId}"],
             "region": ["${Message.Region}", "${Region}"],
             "namespace": ["${Message.Trigger.Namespace}", "${Trigger.Namespace}"],
             "metric": ["${Message.Trigger.MetricName}", "${Trigger.MetricName}"],
             "topic": "${TopicArn}"},
  "labels_from": ["${Message.Trigger.Dimensions}", "${Trigger.Dimensions}"]
})json";

// The body's own value stays as a second one, for the rules that were written for it.
void lead_label_with(AlertEvent& event, const std::string& name, std::string_view value) {
  Labels labels;
  add_label(labels, name, value);
  for (const auto& [other, text] : event.labels) insert_label(labels, other, text);
  event.labels = std::move(labels);
}

// Returns the part with this index, or "".
std::string_view separated_part(std::string_view text, char separator, int index) {
  for (; index > 0; --index) {
    const std::size_t end = text.find(separator);
    text.remove_prefix(end == text.npos ? text.size() : end + 1);
  }
  return text.substr(0, text.find(separator));
}

// An issue alert has only the project's number. Its slug is in ".../projects/ORG/SLUG/events/ID/".
void add_sentry_slug(const nlohmann::json& body, AlertEvent& event) {
  const std::string url = string_at(child(child(body, "data"), "event"), "url");
  const std::size_t start = url.find("/projects/");
  if (start != url.npos)
    lead_label_with(event, "project", separated_part(std::string_view(url).substr(start), '/', 3));
}

// "Region" is a name such as "US East (N. Virginia)". The key is the alarm's ARN.
void add_region_code(AlertEvent& event) {
  if (event.key.starts_with("arn:"))
    lead_label_with(event, "region", separated_part(event.key, ':', 3));
}

// A metric alert keeps its start through changes between warning and critical.
void complete_sentry_event(const nlohmann::json& body, AlertEvent& event) {
  add_sentry_slug(body, event);
  if (event.action != EventAction::kTrigger) return;
  event.failing_since =
      parse_alert_time(string_at(child(child(body, "data"), "metric_alert"), "date_started"));
}

void complete_cloudwatch_event(const nlohmann::json&, AlertEvent& event) {
  add_region_code(event);
  if (event.action == EventAction::kTrigger) event.failing_since = event.time;
}

// The time is that of the latest check, in UTC and without a zone. Only a check that has changed
// the state is "important". A reminder is not.
void complete_kuma_event(const nlohmann::json& body, AlertEvent& event) {
  const nlohmann::json& check = child(body, "heartbeat");
  const std::string important = scalar_text(child(check, "important"));
  if (event.action != EventAction::kTrigger || important == "false" || important == "0") return;
  const std::string time = scalar_text(child(check, "time"));
  event.failing_since = parse_alert_time(time);
  if (!event.failing_since) event.failing_since = parse_alert_time(time + 'Z');
}

Mapping built_in_mapping(std::string_view json, decltype(Mapping::complete) complete = nullptr) {
  Mapping mapping = parse_input(json, read_mapping).value();
  mapping.complete = complete;
  return mapping;
}

}  // namespace

const std::map<std::string_view, Mapping>& built_in_mappings() {
  static const std::map<std::string_view, Mapping> kMappings{
      {"cloudwatch", built_in_mapping(kCloudWatchMapping, complete_cloudwatch_event)},
      {"generic", built_in_mapping(kGenericMapping)},
      {"sentry", built_in_mapping(kSentryMapping, complete_sentry_event)},
      {"uptime-kuma", built_in_mapping(kUptimeKumaMapping, complete_kuma_event)},
      {"zabbix", built_in_mapping(kZabbixMapping)}};
  return kMappings;
}

}  // namespace slack::alerts
