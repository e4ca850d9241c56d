// The limits of commands, and the values that several of them take.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace slack::incident {

// Of a text as users read it. This is Slack's limit for one section.
inline constexpr std::size_t kTextCharsMax = 3000;
// Of a text's markup, including link targets. It must fit into one stored field.
inline constexpr std::size_t kMarkupBytesMax = 16'000;
inline constexpr std::size_t kTitleCharsMax = 150;
inline constexpr std::size_t kRoleCharsMax = 32;
inline constexpr std::size_t kCallUrlCharsMax = 600;
// Nine digits cannot overflow, and no channel gets there.
inline constexpr std::uint32_t kTaskNumberMax = 999'999'999;
inline constexpr std::size_t kRefsMax = 20;      // An incident has 12 to 24 tasks.
inline constexpr std::size_t kUsersMax = 20;     // More belong in a user group.
inline constexpr std::size_t kCommandsMax = 20;  // Lines in one message.
inline constexpr std::chrono::hours kSnoozeMax{24 * 7};
inline constexpr std::size_t kPageTextCharsMax = 1000;
inline constexpr std::chrono::days kOverrideMax{70};
inline constexpr std::chrono::days kLookBackMax{36'500};  // For `at` and `stats`.

// The phases of an incident, in their usual order.
inline constexpr std::string_view kInvestigating = "investigating";
inline constexpr std::string_view kResolved = "resolved";
inline constexpr std::string_view kPhases[] = {kInvestigating, "identified", "monitoring",
                                               kResolved};

inline constexpr std::string_view kPostmortemSections[] = {"summary", "impact", "cause", "lessons"};
inline constexpr std::size_t kPostmortemSectionCharsMax = 10'000;
inline constexpr std::string_view kInReview = "in_review";
inline constexpr std::string_view kPostmortemStates[] = {"draft", kInReview, "published"};

// "3", "7b" or "7b-3f2a".
struct TaskRef {
  std::uint32_t number = 0;
  char suffix = 0;   // Lower case, or 0 if none was given.
  std::string id{};  // The start of the task's id, if number and suffix are not unique.

  auto operator<=>(const TaskRef&) const = default;
};

// A time in the past as a user gives it. Either `ago` or `clock` is set.
struct TypedTime {
  std::optional<std::chrono::minutes> ago{};
  std::optional<std::chrono::seconds> clock{};  // Since midnight.
  std::optional<std::chrono::sys_days> date{};
  std::optional<int> days_back{};                   // 0 for "today" and 1 for "yesterday".
  bool utc = false;                                 // Otherwise the time is in the sender's zone.
  std::optional<std::chrono::month_day> in_year{};  // A date without its year.
  std::string zone{};  // Another zone than UTC or the sender's, as in ReaderClock.

  [[nodiscard]] bool needs_zone() const { return clock && !utc && zone.empty(); }
  bool operator==(const TypedTime&) const = default;
};

// A day that is today or later. `ahead` counts if none of the others is set.
struct DueDay {
  std::chrono::days ahead{0};
  std::optional<std::chrono::sys_days> date{};
  // Its next occurrence after today. An absence can also begin today, unless `ahead` is set.
  std::optional<std::chrono::weekday> weekday{};
  std::optional<std::chrono::month_day> in_year{};

  bool operator==(const DueDay&) const = default;
};

// An absence as a user gives it. Without times of day, it has the whole of both days.
struct TimeAway {
  DueDay first{};
  DueDay last{};
  std::optional<std::chrono::minutes> from{};  // Since midnight, as is `until`.
  std::optional<std::chrono::minutes> until{};
  // Either of these replaces `last` and `until`. Without `from`, a length counts from now.
  std::chrono::days day_count{0};
  std::chrono::minutes length{0};

  bool operator==(const TimeAway&) const = default;
};

[[nodiscard]] std::string to_text(const TaskRef& task);
[[nodiscard]] std::string to_text(const TypedTime& time);

}  // namespace slack::incident
