#include "slack/domain/oncall/values.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>
#include <tuple>

#include "crdt/base/duration.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kPatternsMax = 50;
constexpr std::size_t kPatternCharsMax = 200;

// Release 0.3.0 knows only these units and the starts of their names.
bool has_only_released_units(const std::string& text) {
  const auto size_of = [](std::string_view unit) -> std::int64_t {
    return std::ranges::any_of(
        std::array<std::string_view, 4>{"days", "hours", "minutes", "seconds"},
        [&](std::string_view name) { return name.starts_with(unit); });
  };
  return text == "0" || crdt::parse_amount(text, size_of, 1).has_value();
}

}  // namespace

std::string read_person(const ValueReader& value) {
  if (value.json().is_string() && is_handle(value.json().get_ref<const std::string&>()))
    return PersonId::of_handle(value.json().get_ref<const std::string&>());
  return read_person_id(value,
                        R"(a handle from `people`, or a Slack user's id such as "U012AB3CD")");
}

void check_owner(const ValueReader& root) {
  if (root["team"].present()) std::ignore = read_name(root["team"]);
}

std::string read_name(const ValueReader& value) {
  std::string name = to_lower(value.text(1, 200));
  if (!is_setting_name(name)) value.fail(kSettingNameRule);
  return name;
}

crdt::WallTime read_instant(const ValueReader& value) {
  const auto time = parse_rfc3339(value.text(1, 40));
  if (time && *time < kLatestTime) return *time;
  value.fail(R"(expected a time with its offset, such as "2026-03-29T01:00:00Z", before 2100)");
  return {};
}

std::chrono::seconds read_delay(const ValueReader& value, std::chrono::seconds min,
                                std::chrono::seconds max) {
  std::string text = value.text(1, 40);
  std::erase(text, ' ');  // Released peers have stored values such as "3 600s".
  const auto delay = crdt::parse_whole<std::chrono::seconds>(text);
  if (delay && *delay >= min && *delay <= max) return *delay;
  value.fail("expected a duration from " + crdt::compact_duration(min) + " to " +
             crdt::compact_duration(max) + R"(, such as "10m" or "1h30m")");
  return min;
}

std::chrono::seconds read_time_of_day(const ValueReader& value) {
  const std::string text = value.text(1, 8);
  const auto clock = text == "24:00" ? std::chrono::days(1) : parse_clock(text);
  if (!clock) value.fail(R"(expected a time of day, such as "09:00")");
  return clock.value_or(std::chrono::seconds(0));
}

std::chrono::weekday read_weekday(const ValueReader& value) {
  constexpr std::array<std::string_view, 7> kNames{"sunday",   "monday", "tuesday", "wednesday",
                                                   "thursday", "friday", "saturday"};
  const std::string text = to_lower(value.text(1, 20));
  for (unsigned day = 0; day < kNames.size(); ++day) {
    if (text.size() >= 3 && kNames.at(day).starts_with(text)) return std::chrono::weekday(day);
  }
  value.fail(R"(expected a day, from "mon" to "sun")");
  return std::chrono::Monday;
}

std::bitset<7> read_weekdays(const ValueReader& list) {
  std::bitset<7> days;
  if (!list.present()) return days.set();
  for (const ValueReader& day : list.items(1, 7)) days.set(read_weekday(day).c_encoding());
  return days;
}

void respell_delays(nlohmann::json& value) {
  constexpr std::array<std::string_view, 5> kKeys{"ack_timeout", "after", "every", "grace", "wait"};
  if (!value.is_structured()) return;
  for (auto item = value.begin(); item != value.end(); ++item) {
    const std::string key = value.is_object() ? item.key() : "";
    if (key != "labels") respell_delays(*item);
    if (!item->is_string() || std::ranges::count(kKeys, key) == 0) continue;
    std::string text(trim(item->get_ref<const std::string&>()));
    std::erase(text, ' ');
    const auto delay = crdt::parse_whole<std::chrono::seconds>(text);
    if (delay && !has_only_released_units(text)) *item = crdt::compact_duration(*delay);
  }
}

LabelPatterns read_label_patterns(const ValueReader& value) {
  LabelPatterns all;
  for (const std::string& label : value.keys()) {
    const ValueReader given = value[label];
    std::vector<std::string> patterns;
    for (const ValueReader& item :
         given.json().is_array() ? given.items(1, kPatternsMax) : std::vector{given}) {
      patterns.push_back(item.json().is_boolean() ? item.json().dump()
                                                  : to_lower(item.text(0, kPatternCharsMax)));
    }
    all[std::string(trim(label))] = std::move(patterns);
  }
  return all;
}

}  // namespace slack::oncall
