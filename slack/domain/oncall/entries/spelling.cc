#include "slack/domain/oncall/entries/spelling.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "crdt/base/duration.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/domain/oncall/entries/zone.h"
#include "slack/domain/people/people_list.h"

namespace slack::oncall {
namespace {

// A delay in these units, or the starts of their names, is stored as it was typed. With other units
// here, a file that has been applied would differ from the stored values.
bool has_only_plain_units(const std::string& text) {
  const auto size_of = [](std::string_view unit) -> std::int64_t {
    return std::ranges::any_of(
        std::array<std::string_view, 4>{"days", "hours", "minutes", "seconds"},
        [&](std::string_view name) { return name.starts_with(unit); });
  };
  return text == "0" || crdt::parse_amount(text, size_of, 1).has_value();
}

std::string respelled_delay(const std::string& typed) {
  std::string text(trim(typed));
  std::erase(text, ' ');
  const auto delay = crdt::parse_whole<std::chrono::seconds>(text);
  return delay && !has_only_plain_units(text) ? crdt::compact_duration(*delay) : typed;
}

// No zone's name starts with a small letter, so this changes no valid name.
std::string respelled_zone(const std::string& typed) {
  std::string zone(trim(typed));
  if (zone.empty() || !is_lower(zone.front())) return typed;
  for (std::size_t at = 0; at < zone.size(); ++at) {
    const std::size_t end = std::min(zone.find_first_of("/_-+", at), zone.size());
    const std::string word = zone.substr(at, end - at);
    const bool is_acronym = word == "utc" || word == "gmt" || word == "us" || word == "cet";
    const bool is_particle = word == "of" || word == "es" || word == "au";
    for (std::size_t i = at; i < end && !is_particle && (i == at || is_acronym); ++i) {
      if (is_lower(zone[i])) zone[i] = static_cast<char>(zone[i] - 'a' + 'A');
    }
    at = end;
  }
  return zone;
}

nlohmann::json respelled_period(const std::string& typed) {
  const std::string text = to_lower(trim(typed));
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const auto count = digits == 0 ? 1 : crdt::parse_integer<int>(text.substr(0, digits));
  const std::string_view word = trim(std::string_view(text).substr(digits));
  for (const auto& [unit, adjective] :
       {std::pair("hours", "hourly"), std::pair("days", "daily"), std::pair("weeks", "weekly"),
        std::pair("months", "monthly")}) {
    // "m" means minutes elsewhere.
    const bool names_unit =
        !word.empty() && word != "m" && std::string_view(unit).starts_with(word);
    if (count && (names_unit || (digits == 0 && word == adjective))) return {{unit, *count}};
  }
  return typed;
}

nlohmann::json respelled_days(const nlohmann::json& given) {
  nlohmann::json days = nlohmann::json::array();
  for (const nlohmann::json& item : given) {
    std::string text =
        to_lower(trim(with_plain_punctuation(item.is_string() ? item.get<std::string>() : "")));
    if (text == "weekdays") text = "mon-fri";
    if (text == "weekend" || text == "weekends") text = "sat-sun";
    const std::size_t dash = text.find('-');
    const auto first = dash == text.npos ? std::nullopt : parse_weekday(text.substr(0, dash));
    const auto last = first ? parse_weekday(text.substr(dash + 1)) : std::nullopt;
    if (!first || !last) {
      days.push_back(item);
      continue;
    }
    for (int ahead = 0; ahead <= (*last - *first).count(); ++ahead)
      days.push_back(weekday_text(*first + std::chrono::days(ahead)));
  }
  return days;
}

// Public lists give each date a name, as {DATE: NAME} or as {date: DATE, name: NAME}.
void add_holiday_dates(const nlohmann::json& given, nlohmann::json& dates) {
  if (given.is_array()) {
    for (const nlohmann::json& item : given) add_holiday_dates(item, dates);
  } else if (!given.is_object()) {
    dates.push_back(given);
  } else if (given.contains("date")) {
    dates.push_back(given["date"]);
  } else {
    for (const auto& item : given.items()) dates.push_back(item.key());
  }
}

void write_as_instant(nlohmann::json& entry, const char* key, Zone& zone) {
  const auto local = parse_local_time(trim(string_at(entry, key)));
  if (local && zone.known()) entry[key] = timestamp_text(zone.instant(*local));
}

template <class Visit>
void for_each_item(nlohmann::json& object, const char* key, Visit visit) {
  if (!child(object, key).is_array()) return;
  for (nlohmann::json& item : object[key]) visit(item);
}

}  // namespace

void respell_times(nlohmann::json& value) {
  constexpr std::array<std::string_view, 5> kDelays{"ack_timeout", "after", "every", "grace",
                                                    "wait"};
  if (!value.is_structured()) return;
  for (auto item = value.begin(); item != value.end(); ++item) {
    const std::string key = value.is_object() ? item.key() : "";
    if (key == "holidays" && !item->is_null())
      add_holiday_dates(std::exchange(*item, nlohmann::json::array()), *item);
    if (key != "labels" && key != "match") respell_times(*item);
    if (key == "days" && (item->is_array() || (item->is_string() && (value.contains("from") ||
                                                                     value.contains("every")))))
      *item = respelled_days(*item);
    if (!item->is_string()) continue;
    const std::string text = *item;
    if (key == "zone") *item = respelled_zone(text);
    if (key == "period") *item = respelled_period(text);
    if (std::ranges::contains(kDelays, key)) *item = respelled_delay(text);
  }
}

void resolve_local_times(nlohmann::json& schedule, const ZoneLookup& zones) {
  const std::string name = respelled_zone(string_at(schedule, "zone"));
  Zone zone(name.empty() ? "UTC" : std::string(trim(name)), zones);
  for_each_item(schedule, "overrides", [&](nlohmann::json& one) {
    write_as_instant(one, "start", zone);
    write_as_instant(one, "end", zone);
  });
  for_each_item(schedule, "layers", [&](nlohmann::json& layer) {
    for_each_item(layer, "edits", [&](nlohmann::json& one) { write_as_instant(one, "at", zone); });
  });
}

crdt::Result<void> resolve_schedules(const ApplyPreview& preview, const std::string& path,
                                     nlohmann::json& section) {
  for (nlohmann::json& schedule : section) resolve_local_times(schedule, preview.peer->utc_offset);
  return users::resolve_to_handles(preview, path, section);
}

}  // namespace slack::oncall
