#include "slack/domain/oncall/entries/schedule.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/entries/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kLayersMax = 50;

std::string read_slot(const ValueReader& value) {
  return value.present() ? read_person(value) : std::string();
}

People read_turn(const ValueReader& value) {
  People people;
  for (const ValueReader& item :
       value.json().is_array() ? optional_items(value, kParticipantsMax) : std::vector{value}) {
    std::string person = read_slot(item);
    if (!person.empty() && !std::ranges::contains(people, person))
      people.push_back(std::move(person));
  }
  return people;
}

std::vector<People> read_participants(const ValueReader& list) {
  std::vector<People> turns;
  for (const ValueReader& item : list.items(0, kParticipantsMax)) turns.push_back(read_turn(item));
  if (turns.empty()) turns.emplace_back();
  return turns;
}

LocalTime read_local_time(const ValueReader& value) {
  const auto time = parse_local_time(value.text(1, 40));
  if (time && time->time_since_epoch() < kLatestTime.time_since_epoch()) return *time;
  value.fail(
      R"(expected a time in the schedule's zone, without an offset, such as "2026-01-05T09:00")");
  return {};
}

bool read_flag(const ValueReader& value) { return value.present() && value.boolean(); }

Period read_rotation_period(const ValueReader& value) {
  if (value.json().is_object()) value.expect_keys({"days", "hours", "months", "weeks"});
  const auto units = value.json().is_object() ? value.keys() : std::vector<std::string>();
  if (units.size() != 1) {
    value.fail(R"(expected one of "hours", "days", "weeks" and "months", as in {"weeks": 1})");
    return {std::chrono::hours(1)};
  }
  const std::int64_t count = value[units.front()].integer(1, 1'000);
  if (units.front() == "months") return {.months = std::chrono::months(count)};
  const std::int64_t days = units.front() == "weeks" ? 7 * count : count;
  return {std::chrono::hours(units.front() == "hours" ? count : 24 * days)};
}

Layer read_layer(const ValueReader& item) {
  item.expect_keys({"edits", "effective_from", "end", "lasts", "name", "participants", "period",
                    "restrictions", "skip_idle_turns", "start", "with_previous", "zone"});
  Layer layer{read_local_time(item["start"])};
  if (item["end"].present()) layer.end = read_local_time(item["end"]);
  if (layer.end && *layer.end <= layer.start) item["end"].fail("must be after the start");
  layer.period = read_rotation_period(item["period"]);
  layer.participants = read_participants(item["participants"]);
  layer.restrictions = read_restrictions(item["restrictions"]);
  layer.skip_idle_turns = read_flag(item["skip_idle_turns"]);
  layer.with_previous = read_flag(item["with_previous"]);
  layer.zone = read_zone(item, "");
  if (item["name"].present()) layer.name = item["name"].text(1, kLayerNameCharsMax);
  if (item["effective_from"].present())
    layer.effective_from = read_local_time(item["effective_from"]);
  if (item["lasts"].present())
    layer.lasts = read_delay(item["lasts"], std::chrono::seconds(1), std::chrono::days(365));
  for (const ValueReader& edit : optional_items(item["edits"], kScheduleEntriesMax)) {
    edit.expect_keys({"at", "participants"});
    layer.edits.push_back({read_instant(edit["at"]), read_participants(edit["participants"])});
  }
  std::ranges::stable_sort(layer.edits, {}, &RotationEdit::at);
  return layer;
}

Override read_listed_override(const ValueReader& item, const Schedule& schedule) {
  item.expect_keys({"adds", "end", "layer", "order", "replaces", "start", "user"});
  if (!std::ranges::contains(item.keys(), "user"))
    item["user"].fail("expected a user's id, or null");
  for (const char* key : {"adds", "layer", "replaces"}) {
    if (item[key].has_skipped_part()) item.fail("it would replace everyone");
  }
  Override one{read_slot(item["user"]), read_instant(item["start"]), read_instant(item["end"]),
               read_slot(item["replaces"]), schedule.overrides.size()};
  if (one.end <= one.start) item["end"].fail("must be after the start");
  one.adds = read_flag(item["adds"]);
  if (one.adds && !one.replaces.empty()) item["adds"].fail("cannot be combined with `replaces`");
  if (item["layer"].present()) one.layer = item["layer"].text(1, kLayerNameCharsMax);
  if (!one.layer.empty() && !std::ranges::contains(schedule.layers, one.layer, &Layer::name))
    item["layer"].fail("no rotation has this `name`");
  if (!item["order"].present()) return one;
  const std::vector<ValueReader> order = item["order"].items(2, 2);
  if (order.size() != 2) return one;
  one.order = static_cast<std::uint64_t>(order[0].integer(0, INT32_MAX));
  one.id = order[1].text(1, 32);
  return one;
}

// `schedule` may be constant.
void for_each_participant(auto& schedule, const auto& visit) {
  const auto visit_all = [&](auto& turns) {
    for (auto& turn : turns) std::ranges::for_each(turn, visit);
  };
  for (auto& layer : schedule.layers) {
    visit_all(layer.participants);
    for (auto& edit : layer.edits) visit_all(edit.participants);
  }
}

}  // namespace

std::vector<std::string> Schedule::people() const {
  std::set<std::string> all;
  for_each_participant(*this, [&](const std::string& person) { all.insert(person); });
  for (const Override& one : overrides) all.insert(one.person);
  all.erase("");
  return {all.begin(), all.end()};
}

std::set<std::string> Schedule::zones() const {
  std::set<std::string> all{zone};
  for (const Layer& layer : layers) all.insert(layer.zone.empty() ? zone : layer.zone);
  return all;
}

Schedule Schedule::as_planned() const {
  Schedule planned = *this;
  planned.away.clear();
  return planned;
}

std::vector<Interval> Schedule::times_away(const std::string& person) const {
  const auto absences = away.find(person);
  if (absences == away.end()) return {};
  std::vector<Interval> times;
  for (const Absence& absence : absences->second) {
    std::vector<Interval> taken;
    for (const Override& one : overrides) {
      if (one.person == person && std::ranges::contains(one.despite, absence.id))
        taken.emplace_back(one.start, one.end);
    }
    times.append_range(
        times_without({{absence.start, absence.end}}, without_overlaps(std::move(taken))));
  }
  return without_overlaps(std::move(times));
}

void Schedule::rename_people(const std::function<std::string(const std::string&)>& rename) {
  for_each_participant(*this, [&](std::string& person) { person = rename(person); });
  for (Override& one : overrides) {
    one.person = rename(one.person);
    one.replaces = rename(one.replaces);
  }
  for (const auto& [person, since] : std::exchange(deactivated, {}))
    deactivated[rename(person)] = since;
  for (auto& [person, absences] : std::exchange(away, {}))
    away[rename(person)] = std::move(absences);
}

Schedule read_schedule(const ValueReader& root) {
  root.expect_keys(
      {"deactivated", "layers", "name", "overrides", "persona", "slack_group", "team", "zone"});
  check_name_and_team(root);
  Schedule schedule;
  schedule.zone = read_zone(root, "UTC");
  if (root["slack_group"].present()) schedule.slack_group = root["slack_group"].text(1, 100);
  if (schedule.slack_group.starts_with('@')) schedule.slack_group.erase(0, 1);
  if (root["persona"].present()) schedule.persona = root["persona"].text(1, 100);
  for (const ValueReader& item : root["layers"].items(0, kLayersMax)) {
    Layer layer = read_layer(item);
    // A stored layer that has lost its limits would hide the others. It may only fill their gaps.
    const bool lost_limits =
        item["end"].has_skipped_part() || item["effective_from"].has_skipped_part() ||
        item["lasts"].has_skipped_part() ||
        (item["restrictions"].has_skipped_part() && layer.restrictions.empty());
    schedule.layers.insert(lost_limits ? schedule.layers.begin() : schedule.layers.end(),
                           std::move(layer));
  }
  for (const ValueReader& item : optional_items(root["overrides"], kScheduleEntriesMax)) {
    schedule.overrides.push_back(read_listed_override(item, schedule));
  }
  for (const std::string& person : root["deactivated"].keys()) {
    schedule.deactivated[person] = read_instant(root["deactivated"][person]);
  }
  return schedule;
}

}  // namespace slack::oncall
