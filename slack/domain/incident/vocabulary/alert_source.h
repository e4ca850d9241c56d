// The actors of the changes that alerts make.
#pragma once

#include <string_view>

namespace slack::incident {

inline constexpr std::string_view kAlertmanagerActor = "@alertmanager";
inline constexpr std::string_view kGrafanaActor = "@grafana";
// Any other source's name follows this. The actor of a token has no slash.
inline constexpr std::string_view kAlertActorPrefix = "@alerts/";
// Of the test alerts that people send. No source has a capital letter.
inline constexpr std::string_view kTestAlertActor = "@alerts/Test";

[[nodiscard]] inline bool is_alert_source(std::string_view actor) {
  return actor == kAlertmanagerActor || actor == kGrafanaActor ||
         actor.starts_with(kAlertActorPrefix);
}

}  // namespace slack::incident
