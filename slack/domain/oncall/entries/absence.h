// A time in which a person is away, as it is written in their entry or in a request.
#pragma once

#include <chrono>
#include <variant>

#include "slack/base/json/value_reader.h"
#include "slack/domain/oncall/entries/hours.h"

namespace slack::oncall {

inline constexpr std::size_t kAbsencesMax = 50;  // In an entry, and as many of a person's own.

struct WrittenAbsence {
  using Time = std::variant<LocalTime, crdt::WallTime>;

  Time start;
  Time end;

  // Takes the person's zone.
  [[nodiscard]] Interval in(Zone& zone) const;
};

// Reads the keys "start" and "end". A date as the end includes that day. The caller refuses other
// keys.
[[nodiscard]] WrittenAbsence read_absence(const ValueReader& value);

}  // namespace slack::oncall
