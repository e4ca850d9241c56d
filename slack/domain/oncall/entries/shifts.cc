#include "slack/domain/oncall/entries/shifts.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "slack/domain/oncall/entries/turns.h"

namespace slack::oncall {
namespace {

using crdt::WallTime;

// Who is on call over a range of time.
class Coverage {
 public:
  Coverage(const Schedule& schedule, Interval range)
      : schedule_(schedule), range_(range), people_{{range.first, {}}, {range.second, {}}} {}

  void add(Interval interval, const std::string& person) {
    change(while_active(interval, person), [&](People& people) {
      if (!person.empty() && !std::ranges::contains(people, person)) people.push_back(person);
    });
  }

  // Applies the part of the override that lies within `interval`.
  void apply(const Override& one, Interval interval) {
    interval = {std::max(interval.first, one.start), std::min(interval.second, one.end)};
    if (one.adds) return add(interval, one.person);
    change(while_active(interval, one.person), [&](People& people) {
      if (one.replaces.empty()) {
        people.assign(one.person.empty() ? 0 : 1, one.person);
      } else if (one.replaces != one.person) {
        const bool is_new = !one.person.empty() && !std::ranges::contains(people, one.person);
        if (is_new) std::ranges::replace(people, one.replaces, one.person);
        std::erase(people, one.replaces);
      }
    });
  }

  void add_all(const Coverage& other) {
    other.for_each_shift([&](Interval shift, const People& others) {
      for (const std::string& person : others) add(shift, person);
    });
  }

  // Where `other` has someone, they replace everyone here.
  void cover_with(const Coverage& other) {
    other.for_each_shift([&](Interval shift, const People& others) {
      if (!others.empty()) change(shift, [&](People& people) { people = others; });
    });
  }

  void remove_all(const Coverage& other) {
    other.for_each_shift([&](Interval shift, const People& others) {
      for (const std::string& person : others)
        change(shift, [&](People& people) { std::erase(people, person); });
    });
  }

  void clear() { people_ = {{range_.first, {}}, {range_.second, {}}}; }

  [[nodiscard]] std::vector<Shift> shifts() const {
    std::vector<Shift> all;
    for_each_shift([&](Interval shift, const People& people) {
      all.push_back({shift.first, shift.second, people});
    });
    return all;
  }

  [[nodiscard]] bool has_gap() const {
    return std::any_of(people_.begin(), std::prev(people_.end()),
                       [](const auto& part) { return part.second.empty(); });
  }

 private:
  // Joins neighboring parts that have the same people.
  void for_each_shift(const std::function<void(Interval, const People&)>& visit) const {
    for (auto first = people_.begin(); first->first != range_.second;) {
      auto next = std::next(first);
      while (next->first != range_.second &&
             std::ranges::is_permutation(first->second, next->second))
        ++next;
      visit({first->first, next->first}, first->second);
      first = next;
    }
  }

  [[nodiscard]] Interval while_active(Interval interval, const std::string& person) const {
    const auto gone = schedule_.deactivated.find(person);
    if (gone != schedule_.deactivated.end())
      interval.second = std::min(interval.second, gone->second);
    return interval;
  }

  void change(Interval interval, const auto& edit) {
    const WallTime start = std::max(interval.first, range_.first);
    const WallTime end = std::min(interval.second, range_.second);
    if (start >= end) return;
    // Most changes come in order of time, and so begin in the last part.
    auto part = std::prev(people_.end(), 2);
    if (start < part->first) part = std::prev(people_.upper_bound(start));
    if (part->first < start) part = people_.emplace_hint(std::next(part), start, part->second);
    for (; part->first < end; ++part) {
      if (const auto next = std::next(part); end < next->first)
        people_.emplace_hint(next, end, part->second);
      edit(part->second);
    }
  }

  const Schedule& schedule_;
  Interval range_;
  std::map<WallTime, People> people_;  // By the time from which they are on call.
};

// Follows one layer forward in time.
class Rotation {
 public:
  // REQUIRES that `range` begins no earlier than the layer.
  Rotation(const Layer& layer, Zone& zone, Interval range)
      : layer_(layer),
        turns_(layer, zone),
        range_(range),
        open_(open_intervals(layer.restrictions, zone, range)),
        people_(&layer.participants) {
    if (layer.skip_idle_turns && !layer.restrictions.empty()) idle_.emplace(layer, zone);
  }

  // `overrides` are those of this layer. Each turn goes to the participant `ahead` places later.
  void cover(Coverage& coverage, const std::vector<const Override*>& overrides, std::size_t ahead) {
    auto edit = layer_.edits.begin();
    for (WallTime time = range_.first; time < range_.second;) {
      for (; edit != layer_.edits.end() && edit->at <= time; ++edit) apply(*edit);
      const std::int64_t turn = turns_.at(time);
      WallTime end = std::min(turns_.start_of(turn + 1), range_.second);
      if (edit != layer_.edits.end()) end = std::min(end, edit->at);
      const People& people = people_->at((position_in(turn) + ahead) % people_->size());
      const WallTime duty_end = std::min(end, turns_.end_of(turn));
      for (auto open = first_open_after(time); open != open_.end() && open->first < duty_end;
           ++open) {
        const Interval slot{std::max(open->first, time), std::min(open->second, duty_end)};
        for (const std::string& person : people) coverage.add(slot, person);
        for (const Override* one : overrides) coverage.apply(*one, slot);
      }
      time = end;
    }
  }

 private:
  [[nodiscard]] std::vector<Interval>::const_iterator first_open_after(WallTime time) const {
    return std::ranges::upper_bound(open_, time, {}, &Interval::second);
  }

  // Returns whose turn it is. REQUIRES turns in ascending order.
  std::size_t position_in(std::int64_t turn) {
    const auto used =
        static_cast<std::size_t>(turn - turn_ - (idle_ ? idle_->count(turn_, turn) : 0));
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
        const People& earlier = people_->at((on_duty + i) % people_->size());
        const auto stays = std::ranges::find_if(edit.participants, [&](const People& turn) {
          return turn == earlier || std::ranges::find_first_of(turn, earlier) != turn.end();
        });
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
  std::optional<IdleTurns> idle_;
  const std::vector<People>* people_;
  std::int64_t turn_ = 0;
  std::size_t position_ = 0;  // In `people_`, during `turn_`.
};

// Returns those that change the layer of this name, or with "", the whole schedule.
std::vector<const Override*> overrides_for(const Schedule& schedule, const std::string& layer) {
  std::vector<const Override*> found;
  for (const Override& one : schedule.overrides) {
    if (one.layer == layer) found.push_back(&one);
  }
  std::ranges::stable_sort(found, {}, &Override::rank);
  return found;
}

Coverage coverage_of(const Layer& layer, const Schedule& schedule, Zone& zone, Interval range,
                     std::size_t ahead) {
  Coverage coverage(schedule, range);
  const LocalTime begins = std::max(layer.start, layer.effective_from.value_or(layer.start));
  range.first = std::max(range.first, zone.instant(begins));
  if (layer.end) range.second = std::min(range.second, zone.instant(*layer.end));
  if (range.first >= range.second) return coverage;
  Rotation(layer, zone, range)
      .cover(
          coverage,
          layer.name.empty() ? std::vector<const Override*>() : overrides_for(schedule, layer.name),
          ahead);
  return coverage;
}

Coverage coverage_of(const Schedule& schedule, const ZoneLookup& zones, Interval range,
                     std::size_t ahead) {
  std::map<std::string, Zone> known;
  Coverage all(schedule, range);
  Coverage level(schedule, range);  // Of the layers that are on call together.
  for (const Layer& layer : schedule.layers) {
    if (!layer.with_previous) {
      all.cover_with(level);
      level.clear();
    }
    const std::string& name = layer.zone.empty() ? schedule.zone : layer.zone;
    Zone& zone = known.try_emplace(name, name, zones).first->second;
    level.add_all(coverage_of(layer, schedule, zone, range, ahead));
  }
  all.cover_with(level);
  for (const Override* one : overrides_for(schedule, "")) all.apply(*one, range);
  return all;
}

// Takes the first of the following participants who is active and not on call already. An override
// that replaces a named person also replaces them here, because they are away. Where a layer has
// nobody else, it takes the layers below, beginning with the person whose turn it is there.
std::vector<Shift> shifts_of_next(Schedule schedule, const ZoneLookup& zones, Interval range) {
  const Coverage on_call = coverage_of(schedule, zones, range, 0);
  std::erase_if(schedule.overrides, [](const Override& one) { return one.replaces.empty(); });
  std::size_t longest = 0;
  for (const Layer& layer : schedule.layers) {
    longest = std::max(longest, layer.participants.size());
    for (const RotationEdit& edit : layer.edits)
      longest = std::max(longest, edit.participants.size());
  }
  Coverage next(schedule, range);
  const auto fill_gaps = [&](const Schedule& layers, std::size_t first, const Coverage& absent) {
    for (std::size_t ahead = first; ahead <= longest && next.has_gap(); ++ahead) {
      Coverage further = coverage_of(layers, zones, range, ahead);
      further.remove_all(on_call);
      further.remove_all(absent);
      further.cover_with(next);
      next.cover_with(further);
    }
  };
  fill_gaps(schedule, 1, on_call);
  if (schedule.layers.size() < 2 || !next.has_gap()) return next.shifts();
  const Coverage usual = coverage_of(schedule, zones, range, 0);  // An override may stand in.
  for (Schedule below = schedule; below.layers.size() > 1;) {
    below.layers.pop_back();
    fill_gaps(below, 0, usual);
  }
  return next.shifts();
}

}  // namespace

std::vector<Shift> shifts_between(const Schedule& schedule, const ZoneLookup& zones, WallTime from,
                                  WallTime to) {
  return schedule.is_of_next ? shifts_of_next(schedule, zones, {from, to})
                             : coverage_of(schedule, zones, {from, to}, 0).shifts();
}

std::vector<Shift> shifts_by_person(const std::vector<Shift>& shifts) {
  std::vector<Shift> all;
  std::map<std::string, std::size_t> latest;  // Positions in `all`.
  for (const Shift& shift : shifts) {
    for (const std::string& person : shift.people) {
      const auto earlier = latest.find(person);
      if (earlier != latest.end() && all[earlier->second].end == shift.start) {
        all[earlier->second].end = shift.end;
      } else {
        latest[person] = all.size();
        all.push_back({shift.start, shift.end, {person}});
      }
    }
  }
  return all;
}

std::vector<Shift> shifts_of(const std::string& person, const Schedule& schedule,
                             const ZoneLookup& zones, WallTime from, WallTime to) {
  std::vector<Shift> shifts = shifts_by_person(shifts_between(schedule, zones, from, to));
  std::erase_if(shifts, [&](const Shift& shift) { return shift.people.front() != person; });
  return shifts;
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
    if (!std::ranges::is_permutation(plan->people, fact->people)) {
      turns.push_back({std::max(plan->start, fact->start), end, fact->people});
    }
    if (plan->end == end) ++plan;
    if (fact->end == end) ++fact;
  }
  return turns;
}

CurrentShift shift_at(const Schedule& schedule, const ZoneLookup& zones, WallTime time) {
  // Short turns make a long range expensive, and do not need it.
  std::vector<Shift> shifts = shifts_between(schedule, zones, time, time + std::chrono::days(4));
  if (shifts.size() == 1)
    shifts = shifts_between(schedule, zones, time, time + kLookAhead + std::chrono::seconds(1));
  if (shifts.size() == 1) return {shifts.front().people, std::nullopt};
  return {shifts[0].people, shifts[0].end, shifts[1].people};
}

}  // namespace slack::oncall
