#include "slack/domain/oncall/entries/values.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>
#include <tuple>

#include "crdt/base/duration.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::oncall {
namespace {

// Leaves the error for another type to the caller, who can give an example.
std::string text_or_empty(const ValueReader& value, std::size_t chars_max) {
  return value.json().is_string() || value.json().is_number_integer() ? value.text(0, chars_max)
                                                                      : "";
}

}  // namespace

std::string read_person(const ValueReader& value) {
  if (value.json().is_string() && is_handle(value.json().get_ref<const std::string&>()))
    return PersonId::of_handle(value.json().get_ref<const std::string&>());
  return read_person_id(value,
                        R"(a handle from `people`, or a Slack user's id such as "U012AB3CD")");
}

void check_name_and_team(const ValueReader& root) {
  if (root["name"].present() && std::ranges::any_of(root["name"].text(1, kDisplayNameCharsMax),
                                                    [](char c) { return is_control(c); }))
    root["name"].fail("expected one line of text");
  if (root["team"].present()) std::ignore = read_name(root["team"]);
}

std::string read_name(const ValueReader& value) {
  std::string name = to_lower(value.text(1, 200));
  if (!is_setting_name(name)) value.fail(kSettingNameRule);
  return name;
}

crdt::WallTime read_instant(const ValueReader& value) {
  const auto time = parse_rfc3339(text_or_empty(value, 40));
  if (time && *time < kLatestTime) return *time;
  value.fail(R"(expected a time with its offset, such as "2026-03-29T01:00:00Z", before 2100)");
  return {};
}

std::chrono::seconds read_delay(const ValueReader& value, std::chrono::seconds min,
                                std::chrono::seconds max) {
  std::string text = text_or_empty(value, 40);
  std::erase(text, ' ');  // A stored value can be like "3 600s".
  const auto delay = crdt::parse_whole<std::chrono::seconds>(text);
  // Where that many months would fit, they may have been meant.
  const auto months = text.ends_with('M')
                          ? crdt::parse_integer<std::uint16_t>(text.substr(0, text.size() - 1))
                          : std::nullopt;
  if (months && *months > 0 && *months * std::chrono::days(30) <= max && !value.is_stored()) {
    value.fail(crdt::concat("M can mean minutes or months; write ", to_lower(text), " or ",
                            std::to_string(*months * 30), "d"));
  }
  if (delay && *delay >= min && *delay <= max) return *delay;
  value.fail("expected a duration from " + crdt::compact_duration(min) + " to " +
             crdt::compact_duration(max) + R"(, such as "10m" or "1h30m")");
  return min;
}

std::chrono::seconds read_time_of_day(const ValueReader& value) {
  const std::string text = text_or_empty(value, 8);
  const auto clock = text == "24:00" ? std::chrono::days(1) : parse_clock(text);
  if (!clock) value.fail(R"(expected a time of day, such as "09:00")");
  return clock.value_or(std::chrono::seconds(0));
}

bool is_never(const ValueReader& value) {
  return value.json().is_string() &&
         equal_ignoring_case(trim(value.json().get_ref<const std::string&>()), "never");
}

std::chrono::weekday read_weekday(const ValueReader& value) {
  const auto day = parse_weekday(text_or_empty(value, 20));
  if (!day) value.fail(R"(expected a day from "mon" to "sun", or a range such as "mon-fri")");
  return day.value_or(std::chrono::Monday);
}

std::bitset<7> read_weekdays(const ValueReader& list) {
  std::bitset<7> days;
  if (!list.present()) return days.set();
  for (const ValueReader& day : list.items(1, 7)) days.set(read_weekday(day).c_encoding());
  return days;
}

std::string read_zone(const ValueReader& object, const std::string& fallback) {
  if (object["zone"].present()) return object["zone"].text(1, 64);
  // A template has probably left it empty.
  if (std::ranges::contains(object.keys(), "zone"))
    object["zone"].fail("is empty; expected a name such as Europe/Berlin or UTC");
  return fallback;
}

std::string read_web_url(const ValueReader& value, bool allows_http, bool is_webhook) {
  constexpr std::size_t kUrlCharsMax = 1'000;
  const std::string text(trim(value.text(1, kUrlCharsMax)));
  const std::size_t scheme_end = std::min(text.find("://"), text.size());
  const std::string scheme = to_lower(text.substr(0, scheme_end));
  const std::string rest = text.substr(std::min(scheme_end + 3, text.size()));
  const std::string authority = rest.substr(0, rest.find('/'));
  const bool is_valid =
      (scheme == "https" || scheme == "http") && !authority.empty() &&
      (!is_webhook || authority.size() + 1 < rest.size()) && !authority.contains('@') &&
      std::ranges::all_of(rest, [](char c) { return c > ' ' && c < 0x7f && c != '#'; });
  const std::string host = authority.substr(0, authority.find(':'));
  if (!is_valid) {
    value.fail(is_webhook ? "expected the whole address of the webhook, which starts with https://"
                          : "expected a URL such as https://host.example.com, without a user name");
  } else if (scheme == "http" && !allows_http && host != "localhost" && host != "127.0.0.1") {
    value.fail("must use https:// unless the host is loopback or allow_http is true");
  }
  return scheme + "://" + rest;
}

std::vector<ValueReader> optional_items(const ValueReader& list, std::size_t count_max) {
  return list.present() ? list.items(0, count_max) : std::vector<ValueReader>();
}

}  // namespace slack::oncall
