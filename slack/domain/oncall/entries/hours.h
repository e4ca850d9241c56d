// Times of the week that recur in a time zone. Layers, services and maintenance share them.
#pragma once

#include <bitset>
#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/base/json/value_reader.h"
#include "slack/domain/oncall/entries/zone.h"

namespace slack::oncall {

using Interval = std::pair<crdt::WallTime, crdt::WallTime>;  // It excludes its end.

// Sorts the intervals, joins those that touch, and leaves out the empty ones.
[[nodiscard]] std::vector<Interval> without_overlaps(std::vector<Interval> all);

// Both take and return intervals that are in order and do not overlap.
[[nodiscard]] std::vector<Interval> common_times(const std::vector<Interval>& one,
                                                 const std::vector<Interval>& other);
[[nodiscard]] std::vector<Interval> times_without(const std::vector<Interval>& all,
                                                  const std::vector<Interval>& removed);

// Opens on each of its days, and closes at the next `to`.
struct Restriction {
  std::bitset<7> days;  // From Sunday.
  std::chrono::seconds from{0};
  std::chrono::seconds to{0};
  std::optional<std::chrono::weekday> to_day{};
};

// An absent list is empty.
[[nodiscard]] std::vector<Restriction> read_restrictions(const ValueReader& list);

// Returns when any of them is open, in order and without overlaps. The result covers `range`, and
// can reach beyond it. Without restrictions, it is the range.
[[nodiscard]] std::vector<Interval> open_intervals(const std::vector<Restriction>& restrictions,
                                                   Zone& zone, Interval range);

struct Hours {
  std::string zone = "UTC";
  std::vector<Restriction> periods{};
  std::vector<std::chrono::local_days> holidays{};  // They are closed from midnight to midnight.

  // Like open_intervals(), without the holidays.
  [[nodiscard]] std::vector<Interval> open_times(const ZoneLookup& zones, Interval range) const;

  // Returns `time` if they are open then.
  [[nodiscard]] crdt::WallTime next_opening(const ZoneLookup& zones, crdt::WallTime time) const;
  [[nodiscard]] bool is_open(const ZoneLookup& zones, crdt::WallTime time) const {
    return next_opening(zones, time) == time;
  }
};

// Reads "zone", "holidays", and either "periods" or the keys of one period. It refuses any other
// key than `own_key`, which the caller reads.
[[nodiscard]] Hours read_hours(const ValueReader& value, std::string_view own_key = {});

}  // namespace slack::oncall
