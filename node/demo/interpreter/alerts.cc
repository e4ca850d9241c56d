#include "node/demo/interpreter/alerts.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/request_id.h"
#include "node/demo/interpreter/peer_admin.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

// Alertmanager writes milliseconds.
std::string alertmanager_time(crdt::WallTime time) {
  const auto since = std::chrono::floor<std::chrono::milliseconds>(time.time_since_epoch());
  std::string text = slack::timestamp_text(time);
  return text.insert(text.size() - 1, "." + std::to_string(1000 + since.count() % 1000).substr(1));
}

}  // namespace

crdt::Result<DemoAlerts::Identity> DemoAlerts::identify(const AlertLine& line) const {
  Identity named{line.name, line.labels};
  named.second.erase("severity");
  if (started_.contains(named) || (line.firing && started_.size() < kFiringMax)) return named;
  if (line.firing)
    return crdt::Error(std::to_string(kFiringMax) + " alerts are firing; resolve one first");
  std::vector<Identity> found;
  for (const auto& [alert, firing] : started_) {
    if (alert.first == line.name && std::ranges::includes(alert.second, named.second))
      found.push_back(alert);
  }
  if (found.size() == 1) return found.front();
  return crdt::Error("the alert " + line.name +
                     (found.empty() ? " is not firing" : " fires several times; add its labels"));
}

// Versions of a name are one sender. Each peer grants its own, which no partition hides from it.
crdt::Result<std::string> DemoAlerts::token_for(int peer, const std::string& service) {
  constexpr int kVersionMax = 999;
  std::string& known = tokens_[{peer, service}];
  if (service.empty() || !known.empty()) return known;
  crdt::Result<std::string> token = crdt::Error();
  // An earlier run in the same folder may have taken a version.
  for (int version = peer + 1; !token && version <= kVersionMax; version += kScenarioPeersMax) {
    const std::string name = crdt::concat("monitor-", service, ".v", std::to_string(version));
    token =
        PeerAdmin{backend_, peer}.grant({{"name", name}, {"role", "alerts"}, {"service", service}});
  }
  if (token) known = *token;
  return token;
}

crdt::Result<std::string> DemoAlerts::perform(const AlertLine& line, bool is_sample) {
  if (const auto up = backend_.require_running(line.peer); !up) return up.error();
  const auto alert = identify(line);
  if (!alert) return alert.error();
  const auto [entry, is_new] = started_.try_emplace(*alert, Firing{backend_.now().wall, is_sample});
  Firing& started = entry->second;
  const std::string label = line.labels.contains("service") ? line.labels.at("service") : "";
  if (is_new && slack::is_name(label) &&
      PeerAdmin{backend_, line.peer}.ask("GET", "/api/v1/services/" + label))
    started.service = label;
  const std::string remark =
      is_new && label != started.service
          ? "\nThis peer has no service " + label + ", so only the rules route the alert."
          : "";
  const auto token = token_for(line.peer, started.service);
  if (!token) return token.error();
  if (line.firing) started.severity = line.is_warning ? "warning" : "critical";
  if (line.labels.contains("severity")) started.severity = line.labels.at("severity");
  const auto answer = PeerAdmin{backend_, line.peer, *token}.ask(
      "POST", "/api/v1/alerts/alertmanager", notification(*alert, line.firing));
  if (!answer) return answer.error();
  if (!line.firing) started_.erase(*alert);
  const std::string incident = slack::string_at(*answer, "incident");
  const std::string service = slack::string_at(*answer, "service");
  return line.name + (line.firing ? " is firing; " : " is resolved; ") + name_of(line.peer) +
         " answered: " + slack::string_at(*answer, "action") +
         (incident.empty() ? "" : ", incident " + incident) +
         (service.empty() ? "" : ", service " + service) + remark;
}

nlohmann::json DemoAlerts::notification(const Identity& alert, bool firing) const {
  using nlohmann::json;
  constexpr std::size_t kFingerprintDigits = 16;
  const std::string& name = alert.first;
  const Firing& started = started_.at(alert);
  const crdt::WallTime now = backend_.now().wall;
  const char* status = firing ? "firing" : "resolved";
  json common = alert.second;
  common.update({{"alertname", name}, {"severity", started.severity}});
  if (started.is_sample) common.emplace("service", "checkout");
  const std::string service = common.value("service", "");
  json group{{"alertname", name}};
  if (!service.empty()) group["service"] = service;
  const bool has_instances = started.is_sample && alert.second.empty();
  std::vector<std::string> instances{slack::json_text(alert.second)};
  json annotations = json::object();
  if (has_instances) {
    instances = {"web-1:8080", "web-2:8080"};
    annotations = {{"runbook_url", "https://runbooks.example.com/checkout"},
                   {"summary", name == kDemoAlert ? "Checkout fails for more than 5% of requests"
                                                  : name + " on the checkout service"}};
  }
  // Alertmanager reports a group whole, so each alert with labels is its own group.
  group.update(alert.second);
  std::string key;
  for (const auto& label : group.items())
    key += crdt::concat(key.empty() ? "" : ", ", label.key(), "=\"",
                        label.value().get<std::string>(), "\"");
  json alerts = json::array();
  for (const std::string& instance : instances) {
    json labels = common;
    if (has_instances) labels["instance"] = instance;
    const std::string hash = crdt::to_string(crdt::request_id_of({name, instance}));
    alerts.push_back({{"status", status},
                      {"labels", labels},
                      {"annotations", annotations},
                      {"startsAt", alertmanager_time(started.at)},
                      {"endsAt", firing ? "0001-01-01T00:00:00Z" : alertmanager_time(now)},
                      {"generatorURL", "http://prometheus.example.com:9090/graph"},
                      {"fingerprint", hash.substr(0, kFingerprintDigits)}});
  }
  json body = {{"receiver", "muster"},
               {"status", status},
               {"alerts", alerts},
               {"groupLabels", group},
               {"commonLabels", common},
               {"commonAnnotations", annotations},
               {"externalURL", "http://alertmanager.example.com:9093"},
               {"version", "4"},
               {"groupKey", "{}:{" + key + "}"},
               {"truncatedAlerts", 0}};
  return body;
}

}  // namespace node::cli
