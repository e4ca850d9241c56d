#include "slack/domain/oncall/shifts.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

namespace slack::oncall {
namespace {

using crdt::WallTime;
using Interval = std::pair<WallTime, WallTime>;

// Who is on call over a range of time. Later assignments replace earlier ones.
class Coverage {
 public:
  Coverage(const Schedule& schedule, WallTime from, WallTime to)
      : schedule_(schedule), from_(from), to_(to), people_{{from, ""}, {to, ""}} {}

  void assign(Interval interval, const std::string& person, const std::string& replaces = {}) {
    const WallTime start = std::max(interval.first, from_);
    WallTime end = std::min(interval.second, to_);
    const auto gone = schedule_.deactivated.find(person);
    if (gone != schedule_.deactivated.end()) end = std::min(end, gone->second);
    if (start >= end) return;
    const auto last = split_at(end);
    for (auto part = split_at(start); part != last; ++part) {
      if (replaces.empty() || part->second == replaces) part->second = person;
    }
  }

  [[nodiscard]] std::vector<Shift> shifts() const {
    std::vector<Shift> all;
    for (const auto& [start, person] : people_) {
      if (!all.empty()) all.back().end = start;
      if (start == to_) break;
      if (all.empty() || all.back().person != person) all.push_back({start, start, person});
    }
    return all;
  }

 private:
  std::map<WallTime, std::string>::iterator split_at(WallTime time) {
    return people_.emplace(time, std::prev(people_.upper_bound(time))->second).first;
  }

  const Schedule& schedule_;
  WallTime from_;
  WallTime to_;
  std::map<WallTime, std::string> people_;  // By the time from which each is on call.
};

LocalTime closing_time(const Restriction& restriction, std::chrono::local_days day) {
  using std::chrono::days;
  const days later = restriction.to_day ? *restriction.to_day - std::chrono::weekday(day) : days(0);
  const LocalTime closes = day + later + restriction.to;
  return closes > day + restriction.from ? closes : closes + days(restriction.to_day ? 7 : 1);
}

// Returns when a layer's restrictions are open within a range, in order and without overlaps.
std::vector<Interval> open_intervals(const Layer& layer, Zone& zone, Interval range) {
  using std::chrono::days;
  if (layer.restrictions.empty()) return {range};
  std::vector<Interval> all;
  const auto last_day = std::chrono::floor<days>(zone.local_time(range.second)) + days(1);
  for (auto day = std::chrono::floor<days>(zone.local_time(range.first)) - days(8); day <= last_day;
       day += days(1)) {
    for (const Restriction& one : layer.restrictions) {
      if (!one.days.test(std::chrono::weekday(day).c_encoding())) continue;
      all.emplace_back(zone.instant(day + one.from), zone.instant(closing_time(one, day)));
    }
  }
  std::ranges::sort(all);
  std::vector<Interval> merged;
  for (const auto& [opens, closes] : all) {
    if (opens == closes) continue;
    if (merged.empty() || merged.back().second < opens) merged.emplace_back(opens, closes);
    merged.back().second = std::max(merged.back().second, closes);
  }
  return merged;
}

// The handoffs of a layer. Turn 0 begins at its start.
class Turns {
 public:
  Turns(const Layer& layer, Zone& zone) : layer_(layer), zone_(zone) {}

  [[nodiscard]] WallTime start_of(std::int64_t turn) const {
    using namespace std::chrono;
    if (layer_.period.months.count() == 0) {
      return zone_.instant(layer_.start + layer_.period.hours * turn);
    }
    const local_days first = floor<days>(layer_.start);
    const year_month_day date = year_month_day(first) + months(layer_.period.months.count() * turn);
    const local_days day =
        date.ok() ? local_days(date) : local_days(date.year() / date.month() / last);
    return zone_.instant(day + (layer_.start - first));
  }

  // REQUIRES time >= start_of(0).
  [[nodiscard]] std::int64_t at(WallTime time) const {
    const std::chrono::seconds period = layer_.period.hours + layer_.period.months;
    std::int64_t turn = std::max<std::int64_t>((zone_.local_time(time) - layer_.start) / period, 0);
    while (turn > 0 && start_of(turn) > time) --turn;
    while (start_of(turn + 1) <= time) ++turn;
    return turn;
  }

 private:
  const Layer& layer_;
  Zone& zone_;
};

// Follows one layer forward in time.
class Rotation {
 public:
  // REQUIRES that `range` begins no earlier than the layer.
  Rotation(const Layer& layer, Zone& zone, Interval range)
      : layer_(layer),
        turns_(layer, zone),
        range_(range),
        open_(open_intervals(
            layer, zone, {layer.skip_idle_turns ? turns_.start_of(0) : range.first, range.second})),
        people_(&layer.participants) {}

  void cover(Coverage& coverage) {
    auto edit = layer_.edits.begin();
    for (WallTime time = range_.first; time < range_.second;) {
      for (; edit != layer_.edits.end() && edit->at <= time; ++edit) apply(*edit);
      const std::int64_t turn = turns_.at(time);
      WallTime end = std::min(turns_.start_of(turn + 1), range_.second);
      if (edit != layer_.edits.end()) end = std::min(end, edit->at);
      const std::string& person = people_->at(position_in(turn));
      for (auto open = first_open_after(time);
           !person.empty() && open != open_.end() && open->first < end; ++open) {
        coverage.assign({std::max(open->first, time), std::min(open->second, end)}, person);
      }
      time = end;
    }
  }

 private:
  [[nodiscard]] std::vector<Interval>::const_iterator first_open_after(WallTime time) const {
    return std::ranges::upper_bound(open_, time, {}, &Interval::second);
  }

  [[nodiscard]] bool is_idle(std::int64_t turn) const {
    const WallTime start = turns_.start_of(turn);
    const auto open = first_open_after(start);
    return open == open_.end() || std::max(open->first, start) >= turns_.start_of(turn + 1);
  }

  // Returns whose turn it is. REQUIRES turns in ascending order.
  std::size_t position_in(std::int64_t turn) {
    auto used = static_cast<std::size_t>(turn - turn_);
    if (layer_.skip_idle_turns && !layer_.restrictions.empty()) {
      for (; turn_ < turn; ++turn_) used -= is_idle(turn_) ? 1 : 0;
    }
    turn_ = turn;
    position_ = (position_ + used) % people_->size();
    return position_;
  }

  // The turn goes to the first person who stays, starting from the one on duty.
  void apply(const RotationEdit& edit) {
    std::size_t position = 0;
    if (edit.at >= turns_.start_of(0)) {
      const std::size_t on_duty = position_in(turns_.at(edit.at));
      for (std::size_t i = 0; i < people_->size(); ++i) {
        const auto stays =
            std::ranges::find(edit.participants, people_->at((on_duty + i) % people_->size()));
        if (stays == edit.participants.end()) continue;
        position = static_cast<std::size_t>(stays - edit.participants.begin());
        break;
      }
    }
    people_ = &edit.participants;
    position_ = position;
  }

  const Layer& layer_;
  Turns turns_;
  Interval range_;
  std::vector<Interval> open_;
  const std::vector<std::string>* people_;
  std::int64_t turn_ = 0;
  std::size_t position_ = 0;  // In `people_`, during `turn_`.
};

}  // namespace

std::vector<Shift> shifts_between(const Schedule& schedule, const ZoneLookup& zones, WallTime from,
                                  WallTime to) {
  Zone zone(schedule.zone, zones);
  Coverage coverage(schedule, from, to);
  for (const Layer& layer : schedule.layers) {
    const Interval range{std::max(from, zone.instant(layer.start)),
                         layer.end ? std::min(to, zone.instant(*layer.end)) : to};
    if (range.first < range.second) Rotation(layer, zone, range).cover(coverage);
  }
  std::vector<Override> overrides = schedule.overrides;
  std::ranges::stable_sort(overrides, {},
                           [](const Override& one) { return std::tie(one.order, one.id); });
  for (const Override& one : overrides) {
    coverage.assign({one.start, one.end}, one.person, one.replaces);
  }
  return coverage.shifts();
}

std::vector<Shift> turns_left_by(const std::string& leaver, const Schedule& schedule,
                                 const ZoneLookup& zones, WallTime from, WallTime to) {
  Schedule stayed = schedule;
  stayed.deactivated.erase(leaver);
  const std::vector<Shift> planned = shifts_between(stayed, zones, from, to);
  const std::vector<Shift> actual = shifts_between(schedule, zones, from, to);
  std::vector<Shift> turns;
  for (auto plan = planned.begin(), fact = actual.begin(); plan != planned.end();) {
    const WallTime end = std::min(plan->end, fact->end);
    if (plan->person != fact->person) {
      turns.push_back({std::max(plan->start, fact->start), end, fact->person});
    }
    if (plan->end == end) ++plan;
    if (fact->end == end) ++fact;
  }
  return turns;
}

Duty duty_at(const Schedule& schedule, const ZoneLookup& zones, WallTime time) {
  const std::vector<Shift> shifts =
      shifts_between(schedule, zones, time, time + kLookAhead + std::chrono::seconds(1));
  if (shifts.size() == 1) return {shifts.front().person, std::nullopt};
  return {shifts[0].person, shifts[0].end, shifts[1].person};
}

}  // namespace slack::oncall
