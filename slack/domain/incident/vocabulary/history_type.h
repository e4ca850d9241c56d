// The types of the events in an alert's history. See docs/reference/events.md.
#pragma once

#include <array>
#include <string_view>
#include <vector>

namespace slack::incident {

// Stored as numbers. The answers are in the order of Answer::Kind.
enum class HistoryType {
  kFired,
  kChanged,
  kAttached,
  kPageStarted,
  kStep,
  kStepSkipped,
  kSent,
  kDelivered,
  kFailed,
  kAcknowledged,
  kSnoozed,
  kEscalated,
  kReassigned,
  kUnacknowledged,
  kCanceled,
  kRenewed,
  kSilenced,
  kUnattended,
  kNoted,
  kTrimmed,
  kEnded,
};

inline constexpr std::string_view kHistoryTypePrefix = "history.";
inline constexpr auto kHistoryTypeNames = std::to_array<std::string_view>(
    {"history.fired",      "history.changed",        "history.attached", "history.page_started",
     "history.step",       "history.step_skipped",   "history.sent",     "history.delivered",
     "history.failed",     "history.acknowledged",   "history.snoozed",  "history.escalated",
     "history.reassigned", "history.unacknowledged", "history.canceled", "history.renewed",
     "history.silenced",   "history.unattended",     "history.noted",    "history.trimmed",
     "history.ended"});

[[nodiscard]] inline std::string_view name_of(HistoryType type) {
  return kHistoryTypeNames.at(static_cast<std::size_t>(type));
}

// Takes a name, or a pattern such as "history.*". Subscribers must opt in, so "*" selects none.
[[nodiscard]] inline std::vector<std::string_view> history_types_matching(
    std::string_view pattern) {
  std::vector<std::string_view> names;
  const bool is_group = pattern.starts_with(kHistoryTypePrefix) && pattern.ends_with('*');
  if (is_group) pattern.remove_suffix(1);
  for (const std::string_view name : kHistoryTypeNames) {
    if (is_group ? name.starts_with(pattern) : name == pattern) names.push_back(name);
  }
  return names;
}

}  // namespace slack::incident
