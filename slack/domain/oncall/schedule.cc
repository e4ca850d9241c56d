#include "slack/domain/oncall/schedule.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/values.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kLayersMax = 10;
constexpr std::size_t kParticipantsMax = 100;
constexpr std::size_t kRestrictionsMax = 21;      // Three for each day.
constexpr std::size_t kScheduleEntriesMax = 200;  // Of edits and of overrides.

std::string read_slot(const ValueReader& value) {
  return value.present() ? read_person(value) : std::string();
}

std::vector<std::string> read_participants(const ValueReader& list) {
  std::vector<std::string> people;
  for (const ValueReader& item : list.items(0, kParticipantsMax)) people.push_back(read_slot(item));
  if (people.empty()) people.emplace_back();
  return people;
}

LocalTime read_local_time(const ValueReader& value) {
  constexpr std::size_t kDateChars = 10;
  const std::string text = value.text(1, 40);
  const auto date = parse_date(text.substr(0, kDateChars));
  const auto clock =
      text.size() > kDateChars ? parse_clock(text.substr(kDateChars + 1)) : std::chrono::seconds(0);
  if (date && clock &&
      date->time_since_epoch() <
          std::chrono::floor<std::chrono::days>(kLatestTime.time_since_epoch())) {
    return LocalTime(date->time_since_epoch() + *clock);
  }
  value.fail(
      R"(expected a time in the schedule's zone, without an offset, such as "2026-01-05T09:00")");
  return {};
}

Period read_rotation_period(const ValueReader& value) {
  value.expect_keys({"days", "hours", "months", "weeks"});
  const std::vector<std::string> units = value.keys();
  if (units.size() != 1) {
    value.fail(R"(expected one of "hours", "days", "weeks" and "months", as in {"weeks": 1})");
    return {std::chrono::hours(1)};
  }
  const std::int64_t count = value[units.front()].integer(1, 1'000);
  if (units.front() == "months") return {.months = std::chrono::months(count)};
  const std::int64_t days = units.front() == "weeks" ? 7 * count : count;
  return {std::chrono::hours(units.front() == "hours" ? count : 24 * days)};
}

Restriction read_restriction(const ValueReader& item) {
  item.expect_keys({"days", "from", "to", "to_day"});
  Restriction restriction{{}, read_time_of_day(item["from"]), read_time_of_day(item["to"])};
  if (item["to_day"].present()) restriction.to_day = read_weekday(item["to_day"]);
  restriction.days = read_weekdays(item["days"]);
  return restriction;
}

std::vector<ValueReader> optional_items(const ValueReader& list, std::size_t count_max) {
  return list.present() ? list.items(0, count_max) : std::vector<ValueReader>();
}

Layer read_layer(const ValueReader& item) {
  item.expect_keys(
      {"edits", "end", "participants", "period", "restrictions", "skip_idle_turns", "start"});
  Layer layer{read_local_time(item["start"])};
  if (item["end"].present()) layer.end = read_local_time(item["end"]);
  if (layer.end && *layer.end <= layer.start) item["end"].fail("must be after the start");
  layer.period = read_rotation_period(item["period"]);
  layer.participants = read_participants(item["participants"]);
  for (const ValueReader& one : optional_items(item["restrictions"], kRestrictionsMax)) {
    layer.restrictions.push_back(read_restriction(one));
  }
  layer.skip_idle_turns = item["skip_idle_turns"].present() && item["skip_idle_turns"].boolean();
  for (const ValueReader& edit : optional_items(item["edits"], kScheduleEntriesMax)) {
    edit.expect_keys({"at", "participants"});
    layer.edits.push_back({read_instant(edit["at"]), read_participants(edit["participants"])});
  }
  std::ranges::stable_sort(layer.edits, {}, &RotationEdit::at);
  return layer;
}

Override read_listed_override(const ValueReader& item, std::size_t position) {
  item.expect_keys({"end", "order", "replaces", "start", "user"});
  if (std::ranges::count(item.keys(), "user") == 0)
    item["user"].fail("expected a user's id, or null");
  if (item["replaces"].has_skipped_part()) item.fail("it would replace everyone");
  Override one{read_slot(item["user"]), read_instant(item["start"]), read_instant(item["end"]),
               read_slot(item["replaces"]), position};
  if (one.end <= one.start) item["end"].fail("must be after the start");
  if (!item["order"].present()) return one;
  const std::vector<ValueReader> order = item["order"].items(2, 2);
  if (order.size() != 2) return one;
  one.order = static_cast<std::uint64_t>(order[0].integer(0, INT32_MAX));
  one.id = order[1].text(1, 32);
  return one;
}

}  // namespace

std::vector<std::string> Schedule::people() const {
  std::set<std::string> all;
  for (const Layer& layer : layers) {
    all.insert(layer.participants.begin(), layer.participants.end());
    for (const RotationEdit& edit : layer.edits) {
      all.insert(edit.participants.begin(), edit.participants.end());
    }
  }
  for (const Override& one : overrides) all.insert(one.person);
  all.erase("");
  return {all.begin(), all.end()};
}

void Schedule::rename_people(const std::function<std::string(const std::string&)>& rename) {
  for (Layer& layer : layers) {
    std::ranges::transform(layer.participants, layer.participants.begin(), rename);
    for (RotationEdit& edit : layer.edits)
      std::ranges::transform(edit.participants, edit.participants.begin(), rename);
  }
  for (Override& one : overrides) {
    one.person = rename(one.person);
    one.replaces = rename(one.replaces);
  }
  for (const auto& [person, since] : std::exchange(deactivated, {}))
    deactivated[rename(person)] = since;
}

Schedule read_schedule(const ValueReader& root) {
  root.expect_keys({"deactivated", "layers", "overrides", "persona", "team", "zone"});
  check_owner(root);
  Schedule schedule;
  if (root["zone"].present()) schedule.zone = root["zone"].text(1, 64);
  if (root["persona"].present()) schedule.persona = root["persona"].text(1, 100);
  for (const ValueReader& item : root["layers"].items(0, kLayersMax)) {
    Layer layer = read_layer(item);
    // A stored layer that has lost its limits would hide the others. It may only fill their gaps.
    const bool lost_limits =
        item["end"].has_skipped_part() ||
        (item["restrictions"].has_skipped_part() && layer.restrictions.empty());
    schedule.layers.insert(lost_limits ? schedule.layers.begin() : schedule.layers.end(),
                           std::move(layer));
  }
  for (const ValueReader& item : optional_items(root["overrides"], kScheduleEntriesMax)) {
    schedule.overrides.push_back(read_listed_override(item, schedule.overrides.size()));
  }
  for (const std::string& person : root["deactivated"].keys()) {
    schedule.deactivated[person] = read_instant(root["deactivated"][person]);
  }
  return schedule;
}

}  // namespace slack::oncall
