// Durations as people write and read them. All flags, settings and commands share this grammar.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace crdt {

// A longer duration is read as this one, so that no arithmetic with it overflows.
inline constexpr std::chrono::days kDurationMax{365'000};

// Reads "0", or whole numbers with units, as in "500ms", "1h30m" or "2 weeks". The units are ms,
// s, m, h, d and w, their names and the usual abbreviations. Case does not matter, and spaces
// can separate numbers and units.
[[nodiscard]] std::optional<std::chrono::milliseconds> parse_duration(std::string_view text);

// Like parse_duration(), but refuses a duration that is not a whole number of `Unit`.
template <class Unit>
[[nodiscard]] std::optional<Unit> parse_whole(std::string_view text) {
  const auto duration = parse_duration(text);
  if (!duration || *duration % Unit(1) != Unit(0)) return std::nullopt;
  return std::chrono::duration_cast<Unit>(*duration);
}

// The same grammar for other units. `size_of` takes a unit in lower case, and returns 0 if it is
// unknown. The sum stops growing at `max`.
[[nodiscard]] std::optional<std::int64_t> parse_amount(
    std::string_view text, const std::function<std::int64_t(std::string_view unit)>& size_of,
    std::int64_t max);

// Exact, and in the form that every release reads: "0s", "90s" as "1m30s", "7d".
[[nodiscard]] std::string compact_duration(std::chrono::seconds duration);
// Rounded down, for a sentence: "45 s", "12 min", "3 h 5 min", "2 d 4 h".
[[nodiscard]] std::string duration_text(std::chrono::microseconds duration);

}  // namespace crdt
