#include "slack/features/alerts/events/built_in.h"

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

}  // namespace

const std::map<std::string_view, Mapping>& built_in_mappings() {
  static const std::map<std::string_view, Mapping> kMappings{
      {"cloudwatch", parse_input(kCloudWatchMapping, read_mapping).value()},
      {"generic", parse_input(kGenericMapping, read_mapping).value()},
      {"sentry", parse_input(kSentryMapping, read_mapping).value()},
      {"uptime-kuma", parse_input(kUptimeKumaMapping, read_mapping).value()},
      {"zabbix", parse_input(kZabbixMapping, read_mapping).value()}};
  return kMappings;
}

}  // namespace slack::alerts
