#include "slack/base/text/calendar.h"

#include <array>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"

namespace slack {
namespace {

constexpr std::array<std::string_view, 7> kWeekdayNames{
    "sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"};

std::string two_digits(std::int64_t number) { return std::to_string(100 + number % 100).substr(1); }

}  // namespace

std::string date_text(std::chrono::sys_days day) {
  const std::chrono::year_month_day date(day);
  return std::to_string(static_cast<int>(date.year())) + '-' +
         two_digits(static_cast<unsigned>(date.month())) + '-' +
         two_digits(static_cast<unsigned>(date.day()));
}

std::string clock_text(std::chrono::seconds since_midnight) {
  const std::int64_t second = since_midnight.count();
  return two_digits(second / 3600) + ':' + two_digits(second / 60 % 60) + ':' +
         two_digits(second % 60);
}

std::string timestamp_text(crdt::WallTime time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  const auto days = std::chrono::floor<std::chrono::days>(seconds);
  return date_text(std::chrono::sys_days(days)) + 'T' + clock_text(seconds - days) + 'Z';
}

std::optional<std::chrono::sys_days> parse_date(std::string_view text) {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
  const auto year = crdt::parse_integer<std::uint16_t>(text.substr(0, 4));
  const auto month = crdt::parse_integer<unsigned>(text.substr(5, 2));
  const auto day = crdt::parse_integer<unsigned>(text.substr(8, 2));
  if (!year || !month || !day || *year < 1970) return std::nullopt;
  const auto date = std::chrono::year(*year) / std::chrono::month(*month) / std::chrono::day(*day);
  return date.ok() ? std::optional<std::chrono::sys_days>(date) : std::nullopt;
}

std::optional<std::chrono::seconds> parse_clock(std::string_view text) {
  const std::size_t colon = text.find(':');
  if (colon != 1 && colon != 2) return std::nullopt;
  const std::string_view rest = text.substr(colon + 1);
  if (rest.size() != 2 && (rest.size() != 5 || rest[2] != ':')) return std::nullopt;
  const auto hour = crdt::parse_integer<unsigned>(text.substr(0, colon));
  const auto minute = crdt::parse_integer<unsigned>(rest.substr(0, 2));
  const auto second = crdt::parse_integer<unsigned>(rest.size() == 2 ? "0" : rest.substr(3));
  if (!hour || !minute || !second || *hour > 23 || *minute > 59 || *second > 59) {
    return std::nullopt;
  }
  return std::chrono::hours(*hour) + std::chrono::minutes(*minute) + std::chrono::seconds(*second);
}

std::optional<crdt::WallTime> parse_rfc3339(std::string_view text) {
  constexpr std::size_t kDateChars = 10;
  const auto day = parse_date(text.substr(0, kDateChars));
  if (!day) return std::nullopt;
  const crdt::WallTime midnight(day->time_since_epoch());
  if (text.size() == kDateChars) return midnight;
  if (text.find_first_of("Tt ", kDateChars) != kDateChars) return std::nullopt;
  text.remove_prefix(kDateChars + 1);
  // In a query, a "+" that was not encoded arrives as a space.
  const std::size_t zone_at = text.find_first_of("Zz+- ");
  if (zone_at == std::string_view::npos) return std::nullopt;
  const std::size_t fraction_at = std::min(text.find('.'), zone_at);
  if (fraction_at < zone_at && text.find_first_not_of("0123456789", fraction_at + 1) != zone_at) {
    return std::nullopt;
  }
  const auto clock = parse_clock(text.substr(0, fraction_at));
  const std::string_view zone = text.substr(zone_at);
  const bool utc = zone[0] == 'Z' || zone[0] == 'z';
  std::string digits(zone.substr(1));
  if (digits.size() == 4 && !digits.contains(':')) digits.insert(2, ":");
  const auto offset = utc ? std::chrono::seconds(0) : parse_clock(digits);
  if (!clock || !offset || (utc && zone.size() > 1)) return std::nullopt;
  return midnight + *clock + (zone[0] == '-' ? *offset : -*offset);
}

std::string weekday_text(std::chrono::weekday day) {
  return std::string(kWeekdayNames.at(day.c_encoding()).substr(0, 3));
}

std::optional<std::chrono::weekday> parse_weekday(std::string_view text, std::size_t letters_min) {
  const std::string word = to_lower(trim(text));
  for (unsigned day = 0; day < kWeekdayNames.size() && word.size() >= letters_min; ++day) {
    if (kWeekdayNames.at(day).starts_with(word)) return std::chrono::weekday(day);
  }
  return std::nullopt;
}

std::optional<std::chrono::local_seconds> parse_local_time(std::string_view text) {
  constexpr std::size_t kDateLength = 10;
  const auto date = parse_date(text.substr(0, kDateLength));
  const auto clock = text.size() > kDateLength ? parse_clock(text.substr(kDateLength + 1))
                                               : std::chrono::seconds(0);
  if (!date || !clock) return std::nullopt;
  return std::chrono::local_seconds(date->time_since_epoch() + *clock);
}

}  // namespace slack
