#include "slack/features/alerts/formats/payload.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "crdt/base/request_id.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/printable.h"
#include "slack/features/alerts/formats/body.h"

namespace slack::alerts {
namespace {

using std::chrono::milliseconds;

constexpr std::size_t kPayloadAlertsMax = 50'000;  // More than fit in the largest body.
// Of a list that no rule reads, and for an alert's identity. Firing alerts depend on this.
constexpr std::size_t kListedValuesMax = 100;
constexpr std::int64_t kTruncatedMax = 1'000'000'000;

// As in Prometheus, a label with an empty value does not exist. A list is several values.
Labels read_labels(const ValueReader& object, std::size_t values_max = kListedValuesMax) {
  Labels labels;
  if (!object.json().is_object()) {
    if (object.present()) object.fail("expected an object");
    return labels;
  }
  for (const auto& item : object.json().items()) {
    if (item.value().is_array()) {
      std::size_t count = 0;
      for (const nlohmann::json& one : item.value()) {
        std::string text = one.is_structured() ? "" : scalar_text(one);
        if (!text.empty() && count++ < values_max) labels.emplace(item.key(), std::move(text));
      }
    } else if (std::string value = scalar_text(item.value()); !value.empty()) {
      labels.emplace(item.key(), std::move(value));
    }
  }
  return labels;
}

bool read_is_resolved(const ValueReader& status, bool otherwise) {
  if (!status.present()) return otherwise;
  const std::string word = to_lower(scalar_text(status.json()));
  if (word != "firing" && word != "resolved") status.fail(R"(expected "firing" or "resolved")");
  return word == "resolved";
}

std::uint64_t fingerprint_of(const ValueReader& alert) {
  const std::string given = scalar_text(child(alert.json(), "fingerprint"));
  if (const auto number = crdt::parse_integer<std::uint64_t>(given, 16)) return *number;
  if (!given.empty()) return crdt::request_id_of({given}).high;
  return crdt::request_id_of({json_text(joined_labels(read_labels(alert["labels"])))}).high;
}

std::vector<AlertLink> read_alert_links(const nlohmann::json& alert, const Labels& annotations) {
  std::string dashboard = scalar_text(child(alert, "dashboardURL"));
  for (const char* name : {"dashboard_url", "dashboard"}) {
    if (dashboard.empty()) dashboard = label_value(annotations, name);
  }
  std::vector<AlertLink> links{{"Runbook", std::string(label_value(annotations, "runbook_url"))},
                               {"Source", scalar_text(child(alert, "generatorURL"))},
                               {"Dashboard", std::move(dashboard)},
                               {"Panel", scalar_text(child(alert, "panelURL"))},
                               {"Silence", scalar_text(child(alert, "silenceURL"))}};
  std::erase_if(links, [](const AlertLink& link) { return link.url.empty(); });
  return links;
}

// Grafana before version 9 sends only valueString.
std::string read_values(const nlohmann::json& alert) {
  const nlohmann::json& values = child(alert, "values");
  if (!values.is_object() || values.empty()) return scalar_text(child(alert, "valueString"));
  std::string text;
  for (const auto& item : values.items()) {
    text.append(text.empty() ? "" : ", ").append(item.key()).append("=");
    text += scalar_text(item.value());
  }
  return text;
}

Alert read_alert(const ValueReader& item, bool group_resolved) {
  Alert alert;
  if (!item.json().is_object()) item.fail("expected an object");
  alert.labels = read_labels(item["labels"], SIZE_MAX);
  alert.annotations = read_labels(item["annotations"]);
  alert.values = read_values(item.json());
  alert.links = read_alert_links(item.json(), alert.annotations);
  const auto start = parse_alert_time(string_at(item.json(), "startsAt"));
  if (!start) item["startsAt"].fail(R"(expected a time such as "2026-03-01T14:05:09Z")");
  alert.id = {start.value_or(crdt::WallTime{}), fingerprint_of(item)};
  if (read_is_resolved(item["status"], group_resolved)) {
    const auto end = parse_alert_time(string_at(item.json(), "endsAt"));
    alert.end = std::max(alert.id.start, end.value_or(alert.id.start));
  }
  return printable_alert(std::move(alert));
}

}  // namespace

Labels printable_labels(Labels labels) {
  Labels kept;
  while (!labels.empty()) {
    auto label = labels.extract(labels.begin());
    label.key() = printable_text(std::move(label.key()));
    label.mapped() = printable_text(std::move(label.mapped()));
    if (!label.key().empty() && !label.mapped().empty()) kept.insert(kept.end(), std::move(label));
  }
  return kept;
}

Alert printable_alert(Alert alert) {
  alert.title = printable_text(std::move(alert.title));
  alert.values = printable_text(std::move(alert.values));
  alert.labels = printable_labels(std::move(alert.labels));
  alert.annotations = printable_labels(std::move(alert.annotations));
  for (AlertLink& link : alert.links) link.url = printable_text(std::move(link.url));
  return alert;
}

std::optional<crdt::WallTime> parse_alert_time(const std::string& raw) {
  const std::string_view text = trim(raw);
  const auto time = parse_rfc3339(text);
  if (!time) return std::nullopt;
  std::string_view fraction = text.substr(std::min(text.find('.'), text.size() - 1) + 1);
  fraction = fraction.substr(0, fraction.find_first_not_of("0123456789"));
  const auto millis = crdt::parse_integer<int>(std::string(fraction).append("000").substr(0, 3));
  return std::max<crdt::WallTime>(*time + milliseconds(millis.value_or(0)), crdt::WallTime{});
}

crdt::Result<Payload> parse_payload(std::string_view body) {
  const std::string text = decode_json_body(body);
  if (trim(text).empty()) return crdt::Error("$: the body is empty; expected a JSON object");
  if (const auto limit = json_limit_exceeded(text)) return crdt::Error("$: the body " + *limit);
  const auto parsed = parse_json_file(text, RepeatedKeys::kKeepLastInArrays);
  if (!parsed) return parsed.error();
  if (!child(*parsed, "alerts").is_array()) {
    const bool legacy = member(*parsed, "ruleName") != nullptr;
    return crdt::Error(
        std::string(R"($: expected Alertmanager's or Grafana's format, with an "alerts" array)") +
        (legacy ? "; this is the format of Grafana's legacy alerting, which /api/v1/alerts/generic "
                  "reads"
                : ""));
  }
  std::optional<crdt::Error> error;
  const ValueReader root(*parsed, error);
  Payload payload;
  const bool resolved = read_is_resolved(root["status"], false);
  for (const ValueReader& item : root["alerts"].items(0, kPayloadAlertsMax)) {
    payload.alerts.push_back(read_alert(item, resolved));
  }
  payload.group_labels = read_labels(root["groupLabels"]);
  payload.group_key = scalar_text(root["groupKey"].json());
  if (payload.group_key.empty() && payload.group_labels.empty()) {
    root["groupKey"].fail("expected a string that identifies the group of alerts");
  }
  if (error) return *error;
  if (payload.group_key.empty()) payload.group_key = json_text(joined_labels(payload.group_labels));
  payload.group_labels = printable_labels(std::move(payload.group_labels));
  payload.truncated = static_cast<std::size_t>(std::clamp<std::int64_t>(
      number_at(*parsed, "truncatedAlerts").value_or(0), 0, kTruncatedMax));
  if (number_at(*parsed, "truncatedAlerts") == 0)
    payload.complete_from = string_at(*parsed, "externalURL");
  std::ranges::stable_sort(payload.alerts, {}, &Alert::id);
  const auto same = [](const Alert& a, const Alert& b) { return a.id == b.id; };
  payload.alerts.erase(std::unique(payload.alerts.begin(), payload.alerts.end(), same),
                       payload.alerts.end());
  return payload;
}

std::string scalar_text(const nlohmann::json& value) {
  if (value.is_null()) return {};
  return value.is_string() ? std::string(trim(value.get_ref<const std::string&>()))
                           : json_text(value);
}

}  // namespace slack::alerts
