// A time in which a person is away.
#pragma once

#include <chrono>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include "slack/base/json/value_reader.h"
#include "slack/domain/oncall/entries/hours.h"

namespace slack::oncall {

inline constexpr std::size_t kAbsencesMax = 50;  // In an entry, and as many of a person's own.

struct Absence {
  crdt::WallTime start;
  crdt::WallTime end;
  crdt::WallTime asked_at{};  // When colleagues were asked for cover. Zero if they were not.
  std::string id{};
  bool is_in_entry = false;

  static auto fields(auto& self) { return std::tie(self.start, self.end, self.asked_at); }
  bool operator==(const Absence&) const = default;
};

// Joins those that touch or overlap.
[[nodiscard]] std::vector<Interval> times_of(const std::vector<Absence>& absences);

// As it is written in a person's entry or in a request.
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
