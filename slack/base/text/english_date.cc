#include "slack/base/text/english_date.h"

#include <array>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"

namespace slack {

std::string_view month_name(std::chrono::month month) {
  constexpr std::array<std::string_view, 12> kMonths{
      "January", "February", "March",     "April",   "May",      "June",
      "July",    "August",   "September", "October", "November", "December"};
  return kMonths.at(static_cast<unsigned>(month) - 1);
}

std::optional<std::chrono::month_day> parse_month_day(std::string_view month,
                                                      std::string_view day) {
  for (const std::string_view ending : {"st", "nd", "rd", "th"}) {
    if (to_lower(day).ends_with(ending)) day.remove_suffix(ending.size());
  }
  const auto number = crdt::parse_integer<std::uint8_t>(day);
  for (unsigned i = 1; number && month.size() >= 3 && i <= 12; ++i) {
    const std::chrono::month_day found = std::chrono::month(i) / *number;
    if (to_lower(month_name(found.month())).starts_with(to_lower(month)) && found.ok())
      return found;
  }
  return std::nullopt;
}

std::string day_month_year(crdt::WallTime time, char separator) {
  const std::chrono::year_month_day date{
      std::chrono::sys_days(std::chrono::floor<std::chrono::days>(time.time_since_epoch()))};
  return std::to_string(static_cast<unsigned>(date.day())) + separator +
         std::string(month_name(date.month()).substr(0, 3)) + separator +
         std::to_string(static_cast<int>(date.year()));
}

std::string rfc822_text(crdt::WallTime time) {
  const auto since_epoch = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  return day_month_year(time, ' ') + ' ' + clock_text(since_epoch % std::chrono::days(1)) +
         " +0000";
}

std::string http_date(crdt::WallTime time) {
  const auto since_epoch = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  const std::chrono::sys_days day(std::chrono::floor<std::chrono::days>(since_epoch));
  const bool has_one_digit = std::chrono::year_month_day(day).day() < std::chrono::day(10);
  std::string weekday = weekday_text(day);
  weekday[0] = static_cast<char>(weekday[0] - 'a' + 'A');
  return weekday + (has_one_digit ? ", 0" : ", ") + day_month_year(time, ' ') + ' ' +
         clock_text(since_epoch - day.time_since_epoch()) + " GMT";
}

}  // namespace slack
