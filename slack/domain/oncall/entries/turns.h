// When the turns of a layer begin and end, whoever has them.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

#include "slack/domain/oncall/entries/schedule.h"

namespace slack::oncall {

// The handoffs of a layer. Turn 0 begins at its start.
class Turns {
 public:
  Turns(const Layer& layer, Zone& zone) : layer_(layer), zone_(zone) {}

  [[nodiscard]] crdt::WallTime start_of(std::int64_t turn) const {
    return instant(local_start_of(turn));
  }

  [[nodiscard]] crdt::WallTime end_of(std::int64_t turn) const {
    return instant(local_end_of(turn));
  }

  // REQUIRES time >= start_of(0).
  [[nodiscard]] std::int64_t at(crdt::WallTime time) const {
    const std::chrono::seconds period = layer_.period.hours + layer_.period.months;
    std::int64_t turn = std::max<std::int64_t>((zone_.local_time(time) - layer_.start) / period, 0);
    while (turn > 0 && start_of(turn) > time) --turn;
    while (start_of(turn + 1) <= time) ++turn;
    return turn;
  }

  [[nodiscard]] LocalTime local_end_of(std::int64_t turn) const {
    const LocalTime next = local_start_of(turn + 1);
    return layer_.lasts ? std::min(next, local_start_of(turn) + *layer_.lasts) : next;
  }

  [[nodiscard]] LocalTime local_start_of(std::int64_t turn) const {
    using namespace std::chrono;
    if (layer_.period.months.count() == 0) return layer_.start + layer_.period.hours * turn;
    const local_days first = floor<days>(layer_.start);
    const year_month_day date = year_month_day(first) + months(layer_.period.months.count() * turn);
    const local_days day =
        date.ok() ? local_days(date) : local_days(date.year() / date.month() / last);
    return day + (layer_.start - first);
  }

 private:
  // A rotation asks for each handoff four times in a row.
  [[nodiscard]] crdt::WallTime instant(LocalTime local) const {
    if (!last_ || last_->first != local) last_.emplace(local, zone_.instant(local));
    return last_->second;
  }

  const Layer& layer_;
  Zone& zone_;
  mutable std::optional<std::pair<LocalTime, crdt::WallTime>> last_;
};

// Counts the turns that lie wholly outside a layer's restrictions, without visiting each. In clock
// times they repeat with the week. Only a turn in which the clocks jump forward can differ.
class IdleTurns {
 public:
  // REQUIRES restrictions.
  IdleTurns(const Layer& layer, Zone& zone) : layer_(layer), zone_(zone), turns_(layer, zone) {
    Zone clock("UTC", [](const std::string&, crdt::WallTime) { return std::chrono::seconds(0); });
    open_ = open_intervals(layer.restrictions, clock,
                           {crdt::WallTime(), crdt::WallTime(std::chrono::weeks(2))});
  }

  // Excludes `end`.
  [[nodiscard]] std::int64_t count(std::int64_t first, std::int64_t end) const {
    constexpr std::int64_t kWeekHours = 168;
    const std::int64_t hours = layer_.period.hours.count();
    const std::int64_t cycle = hours == 0 ? end - first : kWeekHours / std::gcd(hours, kWeekHours);
    std::int64_t idle = 0;
    for (std::int64_t turn = first; turn < std::min(end, first + cycle); ++turn) {
      if (!is_open(turns_.local_start_of(turn), turns_.local_end_of(turn)))
        idle += (end - turn + cycle - 1) / cycle;
    }
    for (const auto& [from, to] :
         zone_.skipped_times(turns_.local_start_of(first), turns_.local_start_of(end))) {
      const std::int64_t near =
          (from - layer_.start) / (layer_.period.hours + layer_.period.months);
      for (auto turn = std::max(first, near - 1); turn < end && turns_.local_start_of(turn) < to;
           ++turn)
        idle += is_open_only_within(turn, from, to) ? 1 : 0;
    }
    return idle;
  }

 private:
  [[nodiscard]] bool is_open(LocalTime from, LocalTime to) const {
    const crdt::WallTime start(from - std::chrono::floor<std::chrono::weeks>(from));
    const auto open = std::ranges::upper_bound(open_, start, {}, &Interval::second);
    return open != open_.end() && std::max(open->first, start) < start + (to - from);
  }

  [[nodiscard]] bool is_open_only_within(std::int64_t turn, LocalTime from, LocalTime to) const {
    const LocalTime start = turns_.local_start_of(turn);
    const LocalTime end = turns_.local_end_of(turn);
    return is_open(start, end) && !is_open(start, std::min(end, from)) &&
           !is_open(std::max(start, to), end);
  }

  const Layer& layer_;
  Zone& zone_;
  Turns turns_;
  std::vector<Interval> open_;  // In the first two weeks since the epoch.
};

}  // namespace slack::oncall
