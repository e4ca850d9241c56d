// A service owns alerts. It says whom they page, which are urgent, and which open an incident.
// See docs/reference/on-call.md.
#pragma once

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"
#include "slack/domain/oncall/entries/hours.h"
#include "slack/domain/oncall/entries/matcher.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {

inline constexpr std::string_view kServiceKeys = "incident/services/";
inline const std::string kServiceEntries = documents::kShared.key(kServiceKeys);

// Sends some of a service's alerts to another policy or service.
struct ServiceRoute {
  Matcher match;
  std::string policy;  // Or a schedule. Empty if they page nobody.
  std::string
      service{};  // If set, it takes the alerts, and `policy` stands in while it is missing.
  std::optional<Hours> hours{};  // The route takes only the rounds that begin within them.
  std::optional<std::chrono::seconds> close_after{};  // Replaces that of the service.
  bool is_confirmed = true;                           // Otherwise it silences only minor alerts.
};

// Names or labels of severities, in lower case. Absent for the default.
using SeverityNames = std::optional<std::vector<std::string>>;

struct Service {
  std::string policy{};   // Or a schedule.
  std::string channel{};  // Empty for none.
  SeverityNames urgent{};
  SeverityNames incident{};
  std::optional<Hours> hours{};
  // An alert ends if its sender has not reported it for this long.
  std::optional<std::chrono::seconds> close_after{};
  std::set<std::string> rooms{};  // Each a PersonId. They are told of each page.
  bool holds_urgent = false;      // Urgent alerts wait for the hours too.
  std::vector<ServiceRoute> routes{};
  std::set<std::string> keys{};  // See service_keys.h.
  bool is_trial = false;         // Its alerts only record whom they would page.
  // Alerts with equal values of these labels share an incident, and begin to page at most once in
  // each `group_interval`.
  std::optional<std::set<std::string>> group_by{};
  std::chrono::seconds group_interval = std::chrono::minutes(5);

  // Returns the first route that takes an alert that began at `time`, or nullptr.
  [[nodiscard]] const ServiceRoute* route_for(const Labels& labels, const ZoneLookup& zones,
                                              crdt::WallTime time, bool is_minor) const;
  // Whether an alert waits for `hours`.
  [[nodiscard]] bool holds(bool is_urgent) const { return hours && (!is_urgent || holds_urgent); }
  // Its own, and those of its routes.
  [[nodiscard]] std::set<std::string> policies() const;
};

[[nodiscard]] Service read_service(const ValueReader& root);

}  // namespace slack::oncall
