// Expresses rotations and recurring shifts as the layers of a Muster schedule.
#pragma once

#include <bitset>
#include <chrono>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "slack/domain/oncall/entries/schedule.h"

namespace node::migrate {

using slack::oncall::LocalTime;
using slack::oncall::People;
using Weekdays = std::bitset<7>;  // From Sunday.

// Turns of equal length, counted from `start` in both directions.
struct Rotation {
  LocalTime start;
  std::chrono::seconds turn{0};
  std::chrono::months months{0};  // Instead of `turn`.
  std::vector<People> people{};
  std::optional<LocalTime> from{};  // By default, `start`.
  std::optional<LocalTime> until{};
  std::optional<std::chrono::seconds> lasts{};
  nlohmann::json restrictions{};
  bool skips_idle_turns = false;
};

// Shifts that recur as an event in a calendar does.
struct Recurrence {
  LocalTime start;
  std::chrono::seconds length{0};
  std::string frequency{};  // From "hourly" to "monthly", or empty for one shift.
  std::int64_t interval = 1;
  Weekdays days{};  // None for no limit.
  std::chrono::weekday week_start = std::chrono::Monday;
  std::vector<People> people{};
  std::size_t shifts_per_turn = 1;  // With 0, a turn has all shifts of a week.
  std::optional<LocalTime> from{};
  std::optional<LocalTime> until{};
  // Whether `from` and `until` cut a shift. Otherwise, it is whole if it starts between them.
  bool cuts_shifts = true;
};

// Adds a period to a list of restrictions, or its days to one that has the same times.
// REQUIRES `from` within a day, and a `length` of up to a week.
void add_restriction(nlohmann::json& list, Weekdays days, std::chrono::seconds from,
                     std::chrono::seconds length);

// Each returns a list. An error completes the sentence "Muster cannot express ...".
[[nodiscard]] crdt::Result<nlohmann::json> layers_of(Rotation rotation);
[[nodiscard]] crdt::Result<nlohmann::json> layers_of(const Recurrence& shifts);

inline constexpr std::size_t kWeekdayCodeChars = 2;  // iCalendar writes "MO".

// "2026-01-05T09:00", with seconds only if there are some.
[[nodiscard]] std::string local_text(LocalTime time);
// "09:00", likewise.
[[nodiscard]] std::string time_of_day_text(std::chrono::seconds time);

}  // namespace node::migrate
