// An escalation policy: whom to notify, in which order. See docs/reference/on-call.md.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "slack/base/json/read_value.h"

namespace slack::oncall {

inline constexpr std::int64_t kPolicyRepeatsMax = 20;

// Follows a schedule's name in a step that notifies the next people of its rotation. OnCallSetup
// takes such a name for a schedule in which they are on call.
inline constexpr std::string_view kNextInRotation = " (next)";

[[nodiscard]] inline std::string without_next(const std::string& schedule) {
  return schedule.substr(0, schedule.find(kNextInRotation));
}

struct PolicyStep {
  std::vector<std::string> people{};  // Each a PersonId of a person, a room or a PagerDuty service.
  std::vector<std::string> schedules{};
  std::chrono::seconds wait = std::chrono::minutes(5);
  // A page's copy has none of these. OnCallSetup adds the teams' members to `people`.
  std::vector<std::string> teams{};
  bool takes_turns = false;  // It notifies only the person whom `policy` has notified longest ago.
  std::string policy{};
  bool precedes_fallback = false;  // The fallback is paged if its policy reaches nobody.

  static auto fields(auto& self) { return std::tie(self.people, self.schedules, self.wait); }
};

struct Policy {
  std::vector<PolicyStep> steps;
  std::size_t repeat = 0;  // How many more times the steps run.
  // If set, an acknowledgement holds only for this long.
  std::optional<std::chrono::seconds> ack_timeout{};
  // An alert must fire for this long before the first step. A page's copy does not need it.
  std::chrono::seconds delay{0};

  static auto fields(auto& self) { return std::tie(self.steps, self.repeat, self.ack_timeout); }

  // These two count the steps of all repetitions. REQUIRES number < total_steps().
  [[nodiscard]] std::size_t total_steps() const { return steps.size() * (repeat + 1); }
  [[nodiscard]] const PolicyStep& step(std::size_t number) const {
    return steps.at(number % steps.size());
  }
};

[[nodiscard]] Policy read_policy(const ValueReader& root);

}  // namespace slack::oncall
