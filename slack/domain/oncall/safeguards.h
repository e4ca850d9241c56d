// What happens when the usual route of an alert fails. See docs/reference/on-call.md.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "slack/base/json/read_value.h"

namespace slack::oncall {

inline constexpr std::string_view kSafeguardsKey = "incident/safeguards";

struct Safeguards {
  std::string fallback;  // A policy, or "".
  // How long an unattended alert waits until its policy runs again. Absent for "never".
  std::optional<std::chrono::seconds> repeat_after = std::chrono::hours(1);
  std::chrono::seconds mute_after_resolve = std::chrono::minutes(10);
  std::size_t alerts_per_hour = 50'000;                     // New ones, for each token and peer.
  std::chrono::seconds keep_ended = std::chrono::days(30);  // Alerts, and the pages of services.
};

[[nodiscard]] Safeguards read_safeguards(const ValueReader& root);

}  // namespace slack::oncall
