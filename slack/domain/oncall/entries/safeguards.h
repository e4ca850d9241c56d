// What happens when the usual route of an alert fails. See docs/reference/on-call.md.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "slack/base/json/read_value.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {

inline constexpr std::string_view kSafeguardsKey = "incident/safeguards";
inline const std::string kSafeguardsDocument = documents::kShared.key(kSafeguardsKey);

// The built-in policy that notifies all operators at once. No setting has a capital letter.
inline constexpr const char* kOperatorsTarget = "Operators";

struct Safeguards {
  std::string fallback;    // The policy that has been chosen, or "".
  bool falls_back = true;  // False for "never".
  // How long an unattended alert waits until its policy runs again. Absent for "never".
  std::optional<std::chrono::seconds> repeat_after = std::chrono::hours(1);
  std::chrono::seconds mute_after_resolve = std::chrono::minutes(10);
  std::size_t alerts_per_hour = 50'000;                     // New ones, for each token and peer.
  std::chrono::seconds keep_ended = std::chrono::days(30);  // Alerts, and the pages of services.
  // How long an acknowledgement holds if its policy does not say. Absent for "never".
  std::optional<std::chrono::seconds> ack_timeout = std::chrono::hours(24);

  // Returns whom a chain pages after its policy, or "".
  [[nodiscard]] std::string fallback_target() const {
    return fallback.empty() && falls_back ? kOperatorsTarget : fallback;
  }

  // Whether a second acknowledgement renews one of this age, and is not just a double tap.
  [[nodiscard]] bool is_renewable(std::chrono::microseconds age) const {
    return ack_timeout && (age >= std::chrono::minutes(1) || age * 4 >= *ack_timeout);
  }
};

[[nodiscard]] Safeguards read_safeguards(const ValueReader& root);

}  // namespace slack::oncall
