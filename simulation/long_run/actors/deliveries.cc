#include "simulation/long_run/actors/deliveries.h"

#include <algorithm>

#include "simulation/long_run/story/calendar.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;
using Problems = std::vector<ReportedProblem>;

json labels_with_name(const ReportedProblem& problem) {
  json labels = slack::joined_labels(problem.labels);
  labels["alertname"] = problem.name;
  if (!problem.severity.empty()) labels["severity"] = problem.severity;
  return labels;
}

bool has_firing(const Problems& problems) {
  return std::ranges::any_of(problems, &ReportedProblem::is_firing);
}

Delivery alertmanager_delivery(const std::string& key, const Problems& problems, Time now) {
  json body{{"version", "4"},
            {"groupKey", key},
            {"status", has_firing(problems) ? "firing" : "resolved"},
            {"truncatedAlerts", 0}};
  for (const ReportedProblem& problem : problems) {
    body["alerts"].push_back(
        {{"status", problem.is_firing ? "firing" : "resolved"},
         {"labels", labels_with_name(problem)},
         {"startsAt", instant_text(problem.since)},
         {"endsAt", problem.is_firing ? "0001-01-01T00:00:00Z" : instant_text(now)}});
  }
  return {"/api/v1/alerts/alertmanager", std::move(body)};
}

Delivery pagerduty_delivery(const std::string& key, bool fires, json payload) {
  json body{{"dedup_key", key}, {"event_action", fires ? "trigger" : "resolve"}};
  payload["source"] = "monitor";
  if (fires) body["payload"] = std::move(payload);
  return {"/v2/enqueue", std::move(body)};
}

// Alertmanager's default template lists the firing alerts in one text.
json payload_of_group(const std::string& key, const Problems& problems) {
  std::string list;
  int count = 0;
  for (const ReportedProblem& problem : problems) {
    if (!problem.is_firing) continue;
    ++count;
    list += "Labels:\n";
    for (const auto& [name, value] : labels_with_name(problem).get<json::object_t>())
      list.append(" - ").append(name).append(" = ").append(value.get<std::string>()) += '\n';
    list += "Annotations:\n";
  }
  return {{"summary", "[FIRING:" + std::to_string(count) + "] " + key},
          {"severity", "error"},
          {"custom_details", {{"firing", list}}}};
}

Delivery key_delivery(Format format, const std::string& key, const ReportedProblem& problem,
                      Time now) {
  const json labels = slack::joined_labels(problem.labels);
  const bool fires = problem.is_firing;
  const auto with_severity = [&](const char* name, json body) {
    if (!problem.severity.empty()) body[name] = problem.severity;
    return body;
  };
  if (format == Format::kPagerDuty) {
    return pagerduty_delivery(
        key, fires,
        with_severity("severity", {{"summary", problem.name}, {"custom_details", labels}}));
  }
  if (format == Format::kOpsgenie) {
    if (!fires) return {"/v2/alerts/" + key + "/close?identifierType=alias", json::object()};
    return {"/v2/alerts",
            with_severity("priority",
                          {{"message", problem.name}, {"alias", key}, {"details", labels}})};
  }
  if (format == Format::kGeneric) {
    return {"/api/v1/alerts/generic",
            with_severity("severity", {{"title", problem.name},
                                       {"key", key},
                                       {"status", fires ? "firing" : "resolved"},
                                       {"labels", labels}})};
  }
  json monitor{{"id", key}, {"name", problem.name}, {"tags", json::array()}};
  for (const auto& [name, value] : problem.labels)
    monitor["tags"].push_back({{"name", name}, {"value", value}});
  std::string time = instant_text(fires ? problem.since : now);
  time.replace(time.find('T'), 1, " ").replace(time.size() - 1, 1, ".000");
  return {"/api/v1/alerts/uptime-kuma",
          {{"heartbeat", {{"status", fires ? 0 : 1}, {"time", time}, {"important", true}}},
           {"monitor", monitor}}};
}

}  // namespace

Delivery delivery_of(Format format, const std::string& key, const Problems& problems, Time now) {
  if (format == Format::kHeartbeat) return {"/api/v1/alerts/heartbeats/" + key};
  if (format == Format::kAlertmanager) return alertmanager_delivery(key, problems, now);
  if (format == Format::kAlertmanagerToPagerDuty)
    return pagerduty_delivery(key, has_firing(problems), payload_of_group(key, problems));
  return key_delivery(format, key, problems.front(), now);
}

}  // namespace simulation::long_run
