#include "slack/base/text/shown_time.h"

#include <algorithm>
#include <span>
#include <vector>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/english_date.h"
#include "slack/base/text/typed_text.h"

namespace slack {
namespace {

// A plan can have begun, and a search can end in the future.
constexpr std::chrono::days kTenseMargin{31};
constexpr std::string_view kUtcName = "UTC";
constexpr std::size_t kShownTimeBytesMax = 120;

std::chrono::local_seconds reading_of(crdt::WallTime time, const OffsetAt& offset) {
  const auto utc = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  return std::chrono::local_seconds(offset ? utc + offset(time) : utc);
}

std::chrono::sys_days day_of_reading(std::chrono::local_seconds reading) {
  return std::chrono::sys_days(std::chrono::floor<std::chrono::days>(reading.time_since_epoch()));
}

std::optional<std::chrono::year> year_of_reader(const ReaderClock& reader) {
  if (!reader.now) return std::nullopt;
  return std::chrono::year_month_day(day_of_reading(reading_of(*reader.now, reader.offset))).year();
}

std::vector<std::string_view> words_of_time(std::string_view text) {
  std::vector<std::string_view> words;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find_first_of(" ,"));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    if (!word.empty() && to_lower(word) != "at" && to_lower(word) != "on") words.push_back(word);
  }
  return words;
}

// Parses the "", "+10" or "-3:30" after "UTC".
std::optional<std::chrono::seconds> parse_utc_suffix(std::string_view text) {
  if (text.empty()) return std::chrono::seconds(0);
  const std::string size(text.substr(1));
  const auto offset = parse_clock(!size.contains(':') ? size + ":00" : size);
  if (!offset || (text[0] != '+' && text[0] != '-')) return std::nullopt;
  return text[0] == '+' ? *offset : -*offset;
}

// Returns "" if the word does not look like a zone.
std::string zone_in_word(std::string_view word) {
  const std::string_view suffix = word.substr(std::min(word.size(), kUtcName.size()));
  if (to_lower(word).starts_with("utc") && parse_utc_suffix(suffix))
    return crdt::concat(kUtcName, suffix);
  if (!word.starts_with('(') || !word.ends_with(')')) return "";
  word = word.substr(1, word.size() - 2);
  const auto fits = [](char c) {
    return is_letter(c) || is_digit(c) || c == '/' || c == '_' || c == '-' || c == '+';
  };
  return std::string(std::ranges::all_of(word, fits) ? word : "");
}

// Returns the instant and the precision if absolute_time() would write exactly `text`.
std::optional<std::pair<crdt::WallTime, TimePrecision>> parse_absolute(std::string_view text) {
  const auto parts = parse_shown_time(text);
  if (!parts || !parts->year || !parts->clock) return std::nullopt;
  const crdt::WallTime time(std::chrono::sys_days(*parts->year / parts->day).time_since_epoch() +
                            *parts->clock);
  if (absolute_time(time, parts->precision) != text) return std::nullopt;
  return std::pair(time, parts->precision);
}

}  // namespace

std::string shown_day(std::chrono::sys_days day, std::optional<std::chrono::year> this_year) {
  const std::chrono::year_month_day date(day);
  std::string text = weekday_text(day);
  text[0] = static_cast<char>(text[0] - 'a' + 'A');
  text += crdt::concat(" ", std::to_string(static_cast<unsigned>(date.day())), " ",
                       month_name(date.month()).substr(0, 3));
  if (date.year() != this_year) text += ' ' + std::to_string(static_cast<int>(date.year()));
  return text;
}

std::string shown_time(crdt::WallTime time, const ReaderClock& reader, TimePrecision precision) {
  const std::chrono::local_seconds reading = reading_of(time, reader.offset);
  const std::chrono::sys_days day = day_of_reading(reading);
  std::string text = shown_day(day, year_of_reader(reader)) + ' ' +
                     clock_text(reading.time_since_epoch() - day.time_since_epoch());
  if (precision == TimePrecision::kMinutes) text.resize(text.rfind(':'));
  if (reader.zone.empty()) return text;
  return text + (reader.zone.starts_with(kUtcName) ? ' ' + reader.zone : " (" + reader.zone + ')');
}

std::string absolute_time(crdt::WallTime time, TimePrecision precision) {
  return shown_time(time, {}, precision);
}

std::string rewrite_times(std::string_view text,
                          const std::function<std::string(crdt::WallTime, TimePrecision)>& write) {
  constexpr std::string_view kEnd = " UTC";
  std::string out;
  for (std::size_t at = text.find(kEnd); at != text.npos; at = text.find(kEnd)) {
    const std::string_view head = text.substr(0, at + kEnd.size());
    text.remove_prefix(head.size());
    out += head;
    if (!text.empty() && parse_utc_suffix(text.substr(0, 2))) continue;  // "UTC+10"
    // The day has one digit or two, and the seconds are optional.
    for (const std::size_t size : {24U, 25U, 27U, 28U}) {
      const auto found =
          size > head.size() ? std::nullopt : parse_absolute(head.substr(head.size() - size));
      if (!found) continue;
      out.replace(out.size() - size, size, write(found->first, found->second));
      break;
    }
  }
  return out.append(text);
}

std::string with_reader_times(std::string_view text, const ReaderClock& reader) {
  return rewrite_times(text, [&](crdt::WallTime time, TimePrecision precision) {
    return shown_time(time, reader, precision);
  });
}

std::optional<ShownTime> parse_shown_time(std::string_view text) {
  if (text.size() > kShownTimeBytesMax) return std::nullopt;
  const std::string plain = with_plain_punctuation(trim_typed(text));
  const std::vector<std::string_view> all = words_of_time(plain);
  std::span<const std::string_view> words(all);
  // Removes the next word if `parsed` is set.
  const auto take = [&words](const auto& parse) {
    const auto parsed = parse(words.empty() ? std::string_view() : words[0]);
    if (parsed) words = words.subspan(1);
    return parsed;
  };
  ShownTime time{.weekday = take([](std::string_view word) { return parse_weekday(word); })};
  if (words.size() < 2) return std::nullopt;
  auto day = parse_month_day(words[1], words[0]);
  if (!day) day = parse_month_day(words[0], words[1]);
  if (!day) return std::nullopt;
  time.day = *day;
  words = words.subspan(2);
  const auto number = [](std::string_view word) { return crdt::parse_integer<int>(word); };
  if (const auto year = take(number)) {
    if (*year < 1970 || *year > 9999) return std::nullopt;
    time.year = std::chrono::year(*year);
    if (!(*time.year / time.day).ok()) return std::nullopt;
  }
  if (!words.empty() && std::ranges::count(words[0], ':') == 2)
    time.precision = TimePrecision::kSeconds;
  time.clock = take(parse_clock);
  if (time.clock && words.size() == 1) time.zone = zone_in_word(words[0]);
  return words.empty() || !time.zone.empty() ? std::optional(time) : std::nullopt;
}

OffsetAt offset_of_zone(const std::string& zone, const ZoneLookup& zones) {
  if (zone.starts_with(kUtcName)) {
    const auto fixed = parse_utc_suffix(std::string_view(zone).substr(kUtcName.size()));
    if (fixed) return [offset = *fixed](crdt::WallTime) { return offset; };
  }
  if (!zones || !zones(zone, {})) return {};
  return [zone, zones](crdt::WallTime time) {
    return zones(zone, time).value_or(std::chrono::seconds(0));
  };
}

crdt::WallTime instant_of(crdt::WallTime local, const OffsetAt& offset) {
  return offset ? local - offset(local - offset(local)) : local;
}

crdt::Result<crdt::WallTime> instant_of(const ShownTime& time, const ReaderClock& reader,
                                        const ZoneLookup& zones, Tense tense) {
  auto date = time.year.value_or(year_of_reader(reader).value()) / time.day;
  if (!time.year && date.ok() && time.weekday != std::chrono::weekday(date)) {
    const auto ahead =
        std::chrono::sys_days(date).time_since_epoch() - reader.now.value().time_since_epoch();
    if (tense == Tense::kPast && ahead > kTenseMargin) date -= std::chrono::years(1);
    if (tense == Tense::kFuture && ahead < -kTenseMargin) date += std::chrono::years(1);
  }
  if (!date.ok()) return crdt::Error("this year has no such day");
  const std::chrono::sys_days day(date);
  if (time.weekday && *time.weekday != std::chrono::weekday(day))
    return crdt::Error("that day is " + shown_day(day) + "; correct the weekday, or add the year");
  const OffsetAt offset = time.zone.empty() ? reader.offset : offset_of_zone(time.zone, zones);
  if (!time.zone.empty() && !offset)
    return crdt::Error("there is no time zone " + quote_typed(time.zone));
  return instant_of(
      crdt::WallTime(day.time_since_epoch() + time.clock.value_or(std::chrono::seconds(0))),
      offset);
}

}  // namespace slack
