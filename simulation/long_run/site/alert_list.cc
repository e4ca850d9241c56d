#include "simulation/long_run/site/alert_list.h"

#include <algorithm>
#include <array>

#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {

std::vector<ListedAlert> list_alerts(Peer& peer, const std::string& state) {
  using slack::string_at;
  std::vector<ListedAlert> alerts;
  const nlohmann::json body = peer.call("GET", "/api/v1/alerts?state=" + state).body();
  for (const nlohmann::json& one : slack::child(body, "alerts")) {
    const nlohmann::json& silence = slack::child(one, "silence");
    alerts.push_back({string_at(one, "id"), string_at(one, "title"), string_at(one, "attention"),
                      string_at(slack::child(silence, "by"), "id"),
                      parse_instant(string_at(silence, "until")), string_at(one, "incident"),
                      slack::true_at(one, "urgent"), string_at(silence, "reason"),
                      string_at(one, "service") == "Muster"});
  }
  return alerts;
}

const ListedAlert* find_alert(const std::vector<ListedAlert>& alerts, const std::string& subject) {
  static constexpr std::array<std::string_view, 4> kBusiestFirst{"escalating", "unattended",
                                                                 "muted", "acknowledged"};
  const auto order = [](const ListedAlert& one) {
    return std::ranges::find(kBusiestFirst, one.attention);
  };
  const ListedAlert* found = nullptr;
  for (const ListedAlert& alert : alerts) {
    if (alert.is_about(subject) && !alert.is_about_muster &&
        (found == nullptr || order(alert) < order(*found)))
      found = &alert;
  }
  return found;
}

}  // namespace simulation::long_run
