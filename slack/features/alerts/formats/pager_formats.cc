#include "slack/features/alerts/formats/pager_formats.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/alert/model/rules.h"

namespace slack::alerts {
namespace {

// The labels and annotations of the alerts in one of Alertmanager's notifications.
struct ListedAlert {
  Labels labels;
  Labels annotations;
  bool has_all_labels = false;  // False if the text was cut within them.
};

// Up to version 0.29, the default template has the headings "Labels:" and "Annotations:" for each
// alert, each followed by lines such as " - name = value".
std::vector<ListedAlert> read_alert_list(std::string_view text) {
  std::vector<ListedAlert> alerts;
  Labels* section = nullptr;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const std::size_t equals = line.find(" = ");
    if (trim(line) == "Labels:") {
      section = &alerts.emplace_back().labels;
    } else if (trim(line) == "Annotations:" && section != nullptr) {
      section = &alerts.back().annotations;
      alerts.back().has_all_labels = true;
    } else if (section != nullptr && line.starts_with(" - ") && equals != line.npos && equals > 3) {
      add_label(*section, line.substr(3, equals - 3), line.substr(equals + 3));
    }
  }
  return alerts;
}

// Later versions send a list of objects.
std::vector<ListedAlert> read_alert_list(const nlohmann::json& firing) {
  if (firing.is_string())
    return read_alert_list(std::string_view(firing.get_ref<const std::string&>()));
  std::vector<ListedAlert> alerts;
  for (std::size_t i = 0; firing.is_array() && i < firing.size(); ++i) {
    ListedAlert& alert = alerts.emplace_back();
    add_labels(alert.labels, child(firing[i], "labels"));
    add_labels(alert.annotations, child(firing[i], "annotations"));
    alert.has_all_labels = true;
  }
  return alerts;
}

// In Opsgenie's format, the description lists the firing alerts and then the resolved ones. The
// headings are those of Alertmanager and of Grafana.
std::vector<ListedAlert> read_described_alerts(std::string_view text) {
  for (const auto& [firing, resolved] : {std::pair("Alerts Firing:\n", "\nAlerts Resolved:\n"),
                                         std::pair("**Firing**\n", "\n**Resolved**\n")}) {
    const std::size_t start = text.find(firing);
    if (start != text.npos)
      return read_alert_list(text.substr(0, text.find(resolved, start)).substr(start));
  }
  return {};
}

// Only labels identify an alert. Its annotations can have values that change with each report.
std::vector<std::string> listed_members(const std::vector<ListedAlert>& alerts) {
  std::set<std::string> members;
  for (const ListedAlert& alert : alerts) {
    if (alert.has_all_labels && !alert.labels.empty())
      members.insert(json_text(joined_labels(alert.labels)));
  }
  return {members.begin(), members.end()};
}

// A missing or unknown severity is urgent, so it ranks after the second one. REQUIRES an alert.
std::string_view highest_listed_severity(const std::vector<ListedAlert>& alerts) {
  const Settings& settings = Settings::standard();
  const auto rank = [&](const ListedAlert& alert) -> std::pair<std::size_t, bool> {
    const Severity* severity = severity_for(settings, {}, alert.labels);
    if (severity == nullptr) return {1, true};
    return {settings.severity_position(severity->name), false};
  };
  return label_value(std::ranges::min_element(alerts, {}, rank)->labels, "severity");
}

Labels shared_entries(const std::vector<ListedAlert>& alerts, Labels ListedAlert::* part) {
  Labels shared = alerts.front().*part;
  for (const ListedAlert& alert : alerts) {
    std::set<std::pair<std::string, std::string_view>> own;
    for (const auto& [name, value] : alert.*part) own.emplace(to_lower(name), value);
    std::erase_if(shared, [&](const auto& entry) {
      return !own.contains({to_lower(entry.first), entry.second});
    });
  }
  return shared;
}

// Alertmanager's severity is "error" unless it is configured, whatever the alerts say.
void take_alertmanager_details(const std::vector<ListedAlert>& alerts, AlertEvent& event) {
  event.members = listed_members(alerts);
  event.labels = shared_entries(alerts, &ListedAlert::labels);
  const Labels annotations = shared_entries(alerts, &ListedAlert::annotations);
  for (const char* name : {"summary", "description"}) {
    const std::string_view text = label_value(annotations, name);
    if (!text.empty())
      event.description.append(event.description.empty() ? "" : " - ").append(text);
  }
  if (event.severity != "error") return;
  const auto is_critical = [](const ListedAlert& alert) {
    return to_lower(label_value(alert.labels, "severity")) == "critical";
  };
  if (std::ranges::any_of(alerts, is_critical)) {
    event.severity = "critical";
  } else if (const auto shared = label_value(event.labels, "severity"); !shared.empty()) {
    event.severity = shared;
  }
}

}  // namespace

// Unlike PagerDuty, this needs no source and takes any severity, because a refusal loses the alert.
crdt::Result<AlertEvent> read_pagerduty_event(const nlohmann::json& body) {
  AlertEvent event{.key = scalar_text(child(body, "dedup_key"))};
  const std::string action = to_lower(scalar_text(child(body, "event_action")));
  if (action == "resolve" || action == "acknowledge") {
    if (event.key.empty())
      return crdt::Error("$.dedup_key: is missing; it names the alert to " + action);
    event.action = action == "resolve" ? EventAction::kResolve : EventAction::kAcknowledge;
    return event;
  }
  if (action != "trigger") {
    return crdt::Error(
        std::string(R"($.event_action: expected "trigger", "acknowledge" or "resolve")") +
        (body.contains("event_type") ? "; this is the Events API v1, which is not supported" : ""));
  }
  const nlohmann::json& payload = child(body, "payload");
  event.title = scalar_text(child(payload, "summary"));
  if (event.title.empty()) return crdt::Error("$.payload.summary: is missing");
  event.severity = to_lower(scalar_text(child(payload, "severity")));
  const nlohmann::json& links = child(body, "links");
  if (links.is_array() && !links.empty()) event.url = scalar_text(child(links[0], "href"));
  if (event.url.empty()) event.url = scalar_text(child(body, "client_url"));
  const nlohmann::json& details = child(payload, "custom_details");
  const std::vector<ListedAlert> alerts = read_alert_list(child(details, "firing"));
  if (!alerts.empty()) take_alertmanager_details(alerts, event);
  const std::string client = to_lower(scalar_text(child(body, "client")));
  if (!alerts.empty() || client == "alertmanager" || client == "grafana")
    event.source = SourceKind::kRepeats;
  for (const char* name : {"source", "component", "group", "class"}) {
    add_label(event.labels, name, scalar_text(child(payload, name)));
  }
  if (!details.is_object()) {
    event.description = scalar_text(details);
    return event;
  }
  nlohmann::json nested = nlohmann::json::object();
  for (const auto& [name, value] : details.items()) {
    if (!alerts.empty() && (name.ends_with("firing") || name.ends_with("resolved"))) continue;
    if (value.is_structured()) {
      nested[name] = value;
    } else {
      add_label(event.labels, name, scalar_text(value));
    }
  }
  if (event.description.empty() && !nested.empty()) event.description = json_text(nested);
  return event;
}

crdt::Result<AlertEvent> read_opsgenie_alert(const nlohmann::json& body) {
  AlertEvent event{.key = scalar_text(child(body, "alias")),
                   .title = scalar_text(child(body, "message")),
                   .severity = scalar_text(child(body, "priority")),
                   .description = scalar_text(child(body, "description"))};
  if (event.title.empty()) return crdt::Error("$.message: is missing");
  add_labels(event.labels, child(body, "details"));
  add_labels(event.labels, child(body, "tags"));
  add_label(event.labels, "entity", scalar_text(child(body, "entity")));
  const std::string source = scalar_text(child(body, "source"));
  if (source.starts_with("http://") || source.starts_with("https://")) event.url = source;
  add_label(event.labels, "source", source);
  const std::vector<ListedAlert> alerts = read_described_alerts(event.description);
  event.members = listed_members(alerts);
  if (!alerts.empty() || source.contains("/#/alerts?receiver=") || source == "Grafana")
    event.source = SourceKind::kRepeats;
  // The details have only the labels that all alerts of the group share.
  if (!alerts.empty() && event.severity.empty() && label_value(event.labels, "severity").empty())
    event.severity = highest_listed_severity(alerts);
  return event;
}

}  // namespace slack::alerts
