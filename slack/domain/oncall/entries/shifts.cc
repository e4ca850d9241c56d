#include "slack/domain/oncall/entries/shifts.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include <ranges>
#include "slack/domain/oncall/entries/turns.h"

namespace slack::oncall {
namespace {

using crdt::WallTime;

// When people can be on call: until their deactivation, and outside the times that are left out.
class Presence {
 public:
  explicit Presence(const Schedule& schedule) : deactivated_(schedule.deactivated) {}

  void leave_out(const std::string& person, const std::vector<Interval>& times) {
    if (times.empty()) return;
    std::vector<Interval>& all = left_out_[person];
    all.append_range(times);
    all = without_overlaps(std::move(all));
  }

  // It has no time after a deactivation, because those turns stay empty.
  [[nodiscard]] std::vector<Interval> left_out(const std::string& person, Interval within) const {
    const auto found = left_out_.find(person);
    if (found == left_out_.end()) return {};
    return common_times({while_active(person, within)}, found->second);
  }

  void for_each_time(const std::string& person, Interval within, const auto& visit) const {
    within = while_active(person, within);
    if (within.first >= within.second) return;
    const auto found = left_out_.find(person);
    if (found == left_out_.end()) return visit(within);
    for (const Interval& time : times_without({within}, found->second)) visit(time);
  }

 private:
  [[nodiscard]] Interval while_active(const std::string& person, Interval within) const {
    if (const auto gone = deactivated_.find(person); gone != deactivated_.end())
      within.second = std::max(within.first, std::min(within.second, gone->second));
    return within;
  }

  const std::map<std::string, WallTime>& deactivated_;
  std::map<std::string, std::vector<Interval>> left_out_;
};

// Who is on call over a range of time.
class Coverage {
 public:
  explicit Coverage(Interval range)
      : range_(range), people_{{range.first, {}}, {range.second, {}}} {}

  void add(Interval interval, const std::string& person) {
    change(interval, [&](People& people) {
      if (!person.empty() && !std::ranges::contains(people, person)) people.push_back(person);
    });
  }

  void assign(Interval interval, const People& others) {
    change(interval, [&](People& people) { people = others; });
  }

  // Applies the part of the override that lies within `interval`, while its person is present.
  void apply(const Override& one, Interval interval, const Presence& presence) {
    interval = {std::max(interval.first, one.start), std::min(interval.second, one.end)};
    presence.for_each_time(one.person, interval, [&](Interval time) { apply(one, time); });
  }

  void add_all(const Coverage& other) {
    other.for_each_shift([&](Interval shift, const People& others) {
      for (const std::string& person : others) add(shift, person);
    });
  }

  // Where `other` has someone, they replace everyone here.
  void cover_with(const Coverage& other) {
    other.for_each_shift([&](Interval shift, const People& others) {
      if (!others.empty()) assign(shift, others);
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

  // REQUIRES that `within` lies within the range.
  [[nodiscard]] std::vector<Interval> times_on_call(const std::string& person,
                                                    Interval within) const {
    std::vector<Interval> times;
    for (auto part = std::prev(people_.upper_bound(within.first)); part->first < within.second;
         ++part) {
      if (std::ranges::contains(part->second, person))
        times.emplace_back(std::max(part->first, within.first),
                           std::min(std::next(part)->first, within.second));
    }
    return times;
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

  void apply(const Override& one, Interval interval) {
    if (one.adds) return add(interval, one.person);
    change(interval, [&](People& people) {
      if (one.replaces.empty()) {
        people.assign(one.person.empty() ? 0 : 1, one.person);
      } else if (one.replaces != one.person) {
        const bool is_new = !one.person.empty() && !std::ranges::contains(people, one.person);
        if (is_new) std::ranges::replace(people, one.replaces, one.person);
        std::erase(people, one.replaces);
      }
    });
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

  Interval range_;
  std::map<WallTime, People> people_;  // By the time from which they are on call.
};

// Follows one layer forward in time.
class Rotation {
 public:
  // REQUIRES that `range` begins no earlier than the layer.
  Rotation(const Layer& layer, const Presence& presence, Zone& zone, Interval range)
      : layer_(layer),
        presence_(presence),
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
      const std::size_t position = position_in(turn) + ahead;
      const WallTime duty_end = std::min(end, turns_.end_of(turn));
      for (auto open = first_open_after(time); open != open_.end() && open->first < duty_end;
           ++open) {
        const Interval slot{std::max(open->first, time), std::min(open->second, duty_end)};
        fill(coverage, slot, position);
        for (const Override* one : overrides) coverage.apply(*one, slot, presence_);
      }
      time = end;
    }
  }

 private:
  [[nodiscard]] const People& turn_at(std::size_t position) const {
    return people_->at(position % people_->size());
  }

  void fill(Coverage& coverage, Interval slot, std::size_t position) const {
    for (const std::string& person : turn_at(position))
      presence_.for_each_time(person, slot, [&](Interval time) { coverage.add(time, person); });
    for (const std::string& person : turn_at(position))
      stand_in(coverage, presence_.left_out(person, slot), position);
  }

  // Gives each vacant time to the next person who is present, and not in this turn already.
  void stand_in(Coverage& coverage, std::vector<Interval> vacant, std::size_t position) const {
    for (std::size_t ahead = 1; ahead < people_->size() && !vacant.empty(); ++ahead) {
      for (const std::string& person : turn_at(position + ahead)) {
        std::vector<Interval> taken;
        const auto take = [&](Interval time) {
          taken.append_range(times_without({time}, coverage.times_on_call(person, time)));
        };
        for (const Interval& time : vacant) presence_.for_each_time(person, time, take);
        for (const Interval& time : taken) coverage.add(time, person);
        vacant = times_without(vacant, taken);
      }
    }
  }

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
  const Presence& presence_;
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

Coverage coverage_of(const Layer& layer, const Schedule& schedule, const Presence& presence,
                     Zone& zone, Interval range, std::size_t ahead) {
  Coverage coverage(range);
  const LocalTime begins = std::max(layer.start, layer.effective_from.value_or(layer.start));
  range.first = std::max(range.first, zone.instant(begins));
  if (layer.end) range.second = std::min(range.second, zone.instant(*layer.end));
  if (range.first >= range.second) return coverage;
  Rotation(layer, presence, zone, range)
      .cover(
          coverage,
          layer.name.empty() ? std::vector<const Override*>() : overrides_for(schedule, layer.name),
          ahead);
  return coverage;
}

Coverage coverage_of(const Schedule& schedule, const Presence& presence, const ZoneLookup& zones,
                     Interval range, std::size_t ahead) {
  std::map<std::string, Zone> known;
  Coverage all(range);
  Coverage level(range);  // Of the layers that are on call together.
  for (const Layer& layer : schedule.layers) {
    if (!layer.with_previous) {
      all.cover_with(level);
      level.clear();
    }
    const std::string& name = layer.zone.empty() ? schedule.zone : layer.zone;
    Zone& zone = known.try_emplace(name, name, zones).first->second;
    level.add_all(coverage_of(layer, schedule, presence, zone, range, ahead));
  }
  all.cover_with(level);
  for (const Override* one : overrides_for(schedule, "")) all.apply(*one, range, presence);
  return all;
}

std::vector<Interval> times_replaced(const Schedule& schedule, const std::string& person) {
  std::vector<Interval> times;
  for (const Override& one : schedule.overrides) {
    if (one.replaces == person) times.emplace_back(one.start, one.end);
  }
  return without_overlaps(std::move(times));
}

// Leaves out those who are away. An override can replace only someone who has a place, so a person
// with cover keeps theirs, unless they would be on call in the end. That happens if the colleague
// is away too. Each pass leaves out more, so the loop ends.
Coverage coverage_of(const Schedule& schedule, const ZoneLookup& zones, Interval range,
                     std::size_t ahead) {
  Presence presence(schedule);
  std::vector<std::pair<std::string, Interval>> covered;
  for (const std::string& person : std::views::keys(schedule.away)) {
    const std::vector<Interval> away = common_times({range}, schedule.times_away(person));
    const std::vector<Interval> replaced = times_replaced(schedule, person);
    presence.leave_out(person, times_without(away, replaced));
    for (const Interval& time : common_times(away, replaced)) covered.emplace_back(person, time);
  }
  for (;;) {
    Coverage coverage = coverage_of(schedule, presence, zones, range, ahead);
    bool has_absent = false;
    for (const auto& [person, time] : covered) {
      const std::vector<Interval> on_call = coverage.times_on_call(person, time);
      presence.leave_out(person, on_call);
      has_absent |= !on_call.empty();
    }
    if (!has_absent) return coverage;
  }
}

// Takes the first of the following participants who is present and not on call already. An override
// that replaces a named person also replaces them here, because they are away. Where a layer has
// nobody else, it takes the layers below, beginning with the person whose turn it is there.
Coverage coverage_of_next(Schedule schedule, const ZoneLookup& zones, Interval range) {
  const Coverage on_call = coverage_of(schedule, zones, range, 0);
  std::erase_if(schedule.overrides, [](const Override& one) { return one.replaces.empty(); });
  std::size_t longest = 0;
  for (const Layer& layer : schedule.layers) {
    longest = std::max(longest, layer.participants.size());
    for (const RotationEdit& edit : layer.edits)
      longest = std::max(longest, edit.participants.size());
  }
  Coverage next(range);
  const auto fill_gaps = [&](const Schedule& layers, std::size_t first, const Coverage& excluded) {
    for (std::size_t ahead = first; ahead <= longest && next.has_gap(); ++ahead) {
      Coverage further = coverage_of(layers, zones, range, ahead);
      further.remove_all(on_call);
      further.remove_all(excluded);
      further.cover_with(next);
      next.cover_with(further);
    }
  };
  fill_gaps(schedule, 1, on_call);
  if (schedule.layers.size() < 2 || !next.has_gap()) return next;
  const Coverage usual = coverage_of(schedule, zones, range, 0);  // An override may stand in.
  for (Schedule below = schedule; below.layers.size() > 1;) {
    below.layers.pop_back();
    fill_gaps(below, 0, usual);
  }
  return next;
}

}  // namespace

std::vector<Shift> shifts_between(const Schedule& schedule, const ZoneLookup& zones, WallTime from,
                                  WallTime to) {
  Coverage coverage = schedule.is_of_next ? coverage_of_next(schedule, zones, {from, to})
                                          : coverage_of(schedule, zones, {from, to}, 0);
  for (const Shift& shift : schedule.is_of_next ? schedule.past_of_next : schedule.past)
    coverage.assign({shift.start, shift.end}, shift.people);
  return coverage.shifts();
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
