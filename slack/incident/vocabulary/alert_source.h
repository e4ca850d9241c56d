// The actors of the changes that alerts make.
#pragma once

#include <string_view>

namespace slack::incident {

inline constexpr std::string_view kAlertmanagerActor = "@alertmanager";
inline constexpr std::string_view kGrafanaActor = "@grafana";

[[nodiscard]] inline bool is_alert_source(std::string_view actor) {
  return actor == kAlertmanagerActor || actor == kGrafanaActor;
}

}  // namespace slack::incident
