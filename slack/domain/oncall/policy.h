// An escalation policy: whom to notify, in which order. See docs/reference/on-call.md.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"

namespace slack::oncall {

struct PolicyStep {
  std::vector<std::string> people{};  // Each a PersonId of a person or a PagerDuty service.
  std::vector<std::string> schedules{};
  std::chrono::seconds wait = std::chrono::minutes(5);
};

struct Policy {
  std::vector<PolicyStep> steps;
  std::size_t repeat = 0;  // How many more times the steps run.
  // If set, an incident that is still open this long after the acknowledgement pages again.
  std::optional<std::chrono::seconds> ack_timeout{};

  [[nodiscard]] std::size_t total_steps() const { return steps.size() * (repeat + 1); }
};

[[nodiscard]] Policy read_policy(const ValueReader& root);

}  // namespace slack::oncall
