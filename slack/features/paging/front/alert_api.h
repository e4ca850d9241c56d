// Lists alerts, and runs commands on one. See docs/reference/http-api.md.
#pragma once

#include "slack/features/paging/front/own_alerts.h"
#include "slack/features/paging/front/request.h"

namespace slack::paging {

// An alert that the caller may see.
struct VisibleAlert {
  WatchedAlert alert;
  Home home;
  std::string service;
  alerts::Assessment assessment;
  std::string title;  // Markup. It tells the alert from its namesakes.
};

struct FoundAlerts {
  std::vector<VisibleAlert> first;  // Up to the limit.
  std::size_t total = 0;
};

// Lists the firing alerts of a service, or with `mine`, the caller's.
[[nodiscard]] OrDenial<FoundAlerts> find_firing(const OnCallScope& call,
                                                std::optional<OwnAlerts> mine,
                                                const std::string& service, std::size_t limit);
// Runs a command from Slack. A repeat with the same `key` changes nothing.
[[nodiscard]] OrDenial<alerts::AlertReply> command_alert(const OnCallScope& call,
                                                         std::string_view alert,
                                                         const std::string& markup,
                                                         std::string_view key);

void get_alerts(const OnCallRequest& call, const Respond& respond);
[[nodiscard]] RouteResponse get_alert(const OnCallRequest& call);
[[nodiscard]] RouteResponse post_alert_command(const OnCallRequest& call);

}  // namespace slack::paging
