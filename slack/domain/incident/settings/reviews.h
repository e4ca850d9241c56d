// The settings of the reminders that follow an incident. See docs/reference/configuration.md.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/json/read_value.h"

namespace slack::incident {

inline constexpr std::string_view kReviewsKey = "incident/reviews";
// A postmortem that has been overdue for longer gets no reminder, for example after an upgrade.
inline constexpr std::chrono::days kPostmortemRemindedWithin{7};
inline constexpr std::chrono::days kPostmortemDelayMax{21};

struct ReviewSettings {
  std::chrono::days postmortem_after{2};  // From the resolution. Zero turns the reminder off.
  // Names or labels, in lower case. Empty selects all.
  std::vector<std::string> postmortem_severities{};
  bool weekly_follow_ups = true;
};

[[nodiscard]] ReviewSettings read_review_settings(const ValueReader& root);

}  // namespace slack::incident
