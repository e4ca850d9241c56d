#include "node/demo/prompt/alerts.h"

#include <nlohmann/json.hpp>

#include "crdt/base/request_id.h"
#include "slack/base/text/calendar.h"

namespace node::cli {
namespace {

// Alertmanager writes milliseconds.
std::string alertmanager_time(crdt::WallTime time) {
  const auto since = std::chrono::floor<std::chrono::milliseconds>(time.time_since_epoch());
  std::string text = slack::timestamp_text(time);
  return text.insert(text.size() - 1, "." + std::to_string(1000 + since.count() % 1000).substr(1));
}

}  // namespace

crdt::Result<nlohmann::json> DemoAlerts::notification(crdt::WallTime now, const AlertLine& line) {
  using nlohmann::json;
  constexpr std::size_t kFingerprintDigits = 16;
  const std::string& name = line.name;
  const bool firing = line.firing;
  if (!started_.contains(name)) {
    if (!firing) return crdt::Error("the alert " + name + " is not firing");
    if (started_.size() == kFiringMax) {
      return crdt::Error(std::to_string(kFiringMax) + " alerts are firing; resolve one first");
    }
    started_[name].at = now;
  }
  Firing& started = started_.at(name);
  if (firing) started.is_warning = line.is_warning;
  const char* status = firing ? "firing" : "resolved";
  const json common = {{"alertname", name},
                       {"service", "checkout"},
                       {"severity", started.is_warning ? "warning" : "critical"}};
  const json annotations = {
      {"runbook_url", "https://runbooks.example.com/checkout"},
      {"summary", name == kDemoAlert ? "Checkout fails for more than 5% of requests"
                                     : name + " on the checkout service"}};
  json alerts = json::array();
  for (const char* instance : {"web-1:8080", "web-2:8080"}) {
    json labels = common;
    labels["instance"] = instance;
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
               {"groupLabels", {{"alertname", name}, {"service", "checkout"}}},
               {"commonLabels", common},
               {"commonAnnotations", annotations},
               {"externalURL", "http://alertmanager.example.com:9093"},
               {"version", "4"},
               {"groupKey", "{}:{alertname=\"" + name + "\", service=\"checkout\"}"},
               {"truncatedAlerts", 0}};
  return body;
}

}  // namespace node::cli
