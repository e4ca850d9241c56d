#include <algorithm>
#include <utility>

#include "crdt/base/duration.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {
namespace {

using Unit = std::pair<std::string_view, std::int64_t>;

constexpr Unit kDaysPerUnit[] = {{"d day days", 1},
                                 {"w week weeks", 7},
                                 {"mo month months", 30},
                                 {"q quarter quarters", 90},
                                 {"y yr year years", 365}};

// Parses periods such as "6mo".
std::optional<std::int64_t> parse_days(std::string_view text) {
  const auto size_of = [](std::string_view name) -> std::int64_t {
    const auto* unit = std::ranges::find_if(
        kDaysPerUnit, [&](const Unit& one) { return has_word(one.first, name); });
    return unit == std::end(kDaysPerUnit) ? 0 : unit->second;
  };
  return crdt::parse_amount(text, size_of, crdt::kDurationMax.count());
}

// A typed number needs its unit, even if it is zero.
std::optional<std::chrono::minutes> parse_minutes(std::string_view text) {
  return text == "0" ? std::nullopt : crdt::parse_whole<std::chrono::minutes>(text);
}

// Joins the words other than `fillers`. Returns nothing if there are other kinds of token.
std::optional<std::string> joined_amount(Tokens tokens, std::string_view fillers) {
  std::string text;
  for (const Token& token : tokens) {
    if (is_padding(token) || is(token, fillers)) continue;
    if (token.kind != Kind::kWord) return std::nullopt;
    text += is(token, "a an") ? "1" : token.key;
  }
  return text;
}

// Parses "14:05", "14.05", "14:05:30", "2pm" and "2:05pm". Without seconds, it is the minute's end.
std::optional<std::chrono::seconds> parse_typed_clock(std::string text) {
  using std::chrono::hours;
  const bool afternoon = text.ends_with("pm");
  const bool twelve_hour = afternoon || text.ends_with("am");
  if (twelve_hour) text.resize(text.size() - 2);
  std::ranges::replace(text, '.', ':');
  if (twelve_hour && !text.contains(':')) text += ":00";
  if (std::ranges::count(text, ':') == 1) text += ":59";
  const auto clock = parse_clock(text);
  if (!clock || !twelve_hour) return clock;
  if (*clock < hours(1) || *clock >= hours(13)) return std::nullopt;
  return *clock % hours(12) + hours(afternoon ? 12 : 0);
}

// Takes the words about the day and the zone into `time`, and returns the others, joined.
std::string take_day_and_zone(std::string_view text, TypedTime& time) {
  std::string rest;
  for (std::string_view word : split(text, ' ')) {
    while (!word.empty() && std::string_view(",.?!").contains(word.back())) {
      word.remove_suffix(1);
    }
    const bool has_day = time.date || time.days_back;
    if (const auto date = has_day ? std::nullopt : parse_date(word.substr(0, 10))) {
      time.date = date;
      word.remove_prefix(word.substr(10).starts_with('t') ? 11 : 10);
    }
    if (word.ends_with('z') && word.contains(':')) {
      time.utc = true;
      word.remove_suffix(1);
    }
    if (has_word("utc gmt", word)) {
      time.utc = true;
    } else if (!has_day && has_word("today yesterday", word)) {
      time.days_back = word == "today" ? 0 : 1;
    } else if (!has_word("at on about around", word) && !has_word(kCourtesies, word)) {
      // "2 20m ago" is not 220 minutes.
      if (!rest.empty() && !word.empty() && is_digit(rest.back()) && is_digit(word[0])) rest += ' ';
      rest += word;
    }
  }
  return rest;
}

// Without a year, the weekday cannot be checked here.
std::optional<TypedTime> typed_time_of(const ShownTime& shown) {
  if (!shown.clock) return std::nullopt;
  TypedTime time{.clock = *shown.clock +
                          std::chrono::seconds(shown.precision == TimePrecision::kMinutes ? 59 : 0),
                 .utc = shown.zone == "UTC"};
  if (!time.utc) time.zone = shown.zone;
  if (!shown.year) {
    time.in_year = shown.day;
    return time;
  }
  time.date = *shown.year / shown.day;
  if (shown.weekday && *shown.weekday != std::chrono::weekday(*time.date)) return std::nullopt;
  return time;
}

}  // namespace

bool is_about_time(Tokens tokens) {
  constexpr std::string_view kTimeWords =
      "a an at on of the in this last about around ago am pm noon midnight morning afternoon "
      "evening night today yesterday tomorrow local time my o'clock s sec secs second seconds min "
      "mins minute minutes hour hours day days week weeks month months monday tuesday wednesday "
      "thursday friday saturday sunday mon tue wed thu fri sat sun january february march april "
      "may "
      "june july august september october november december jan feb mar apr jun jul aug sep oct "
      "nov "
      "dec utc gmt et est edt ct cst cdt mt mst mdt pt pst pdt bst cet cest eet eest ist jst kst "
      "sgt aest aedt eastern central pacific";
  return std::ranges::all_of(tokens, [&](const Token& token) {
    const bool has_digit = token.kind == Kind::kWord && std::ranges::any_of(token.key, is_digit);
    return has_digit || token.kind == Kind::kColon || is_padding(token) || is(token, kTimeWords);
  });
}

std::optional<std::chrono::minutes> duration_in(Tokens tokens) {
  const auto text = joined_amount(tokens, "for the next and");
  return text ? parse_minutes(*text) : std::nullopt;
}

std::optional<TypedTime> time_in(Tokens tokens) {
  if (const auto shown = parse_shown_time(text_of(tokens))) return typed_time_of(*shown);
  TypedTime time;
  std::string rest = take_day_and_zone(to_lower(text_of(tokens)), time);
  if (rest.ends_with("ago") && time == TypedTime{}) {
    if (rest.starts_with('a')) rest.replace(0, rest.starts_with("an") ? 2 : 1, "1");
    time.ago = parse_minutes(std::string_view(rest).substr(0, rest.size() - 3));
    return time.ago && *time.ago <= kLookBackMax ? std::optional(time) : std::nullopt;
  }
  time.clock = parse_typed_clock(rest == "noon" ? "12:00" : rest == "midnight" ? "0:00" : rest);
  return time.clock ? std::optional(time) : std::nullopt;
}

namespace {

Snooze::Subject subject_of_snooze(Tokens arguments) {
  const auto says = [&](std::string_view words) {
    return std::ranges::any_of(arguments, [&](const Token& token) { return is(token, words); });
  };
  const bool names_pages = says("page pages alert");
  if (says("reminder reminders") && !names_pages) return Snooze::Subject::kReminders;
  const bool is_limited = says("my reminder reminders");
  return names_pages && !is_limited ? Snooze::Subject::kPages : Snooze::Subject::kUnnamed;
}

// "snooze for 10 min getting to my laptop"
Match ask_about_snooze_with_reason(const Call& call) {
  if (call.arguments.empty()) return std::nullopt;
  const Snooze::Subject subject = subject_of_snooze(call.arguments.first(1));
  const Tokens rest = call.arguments.subspan(subject == Snooze::Subject::kUnnamed ? 0 : 1);
  for (std::size_t size = std::min<std::size_t>(rest.size(), 4); size > 0; --size) {
    if (const auto duration = duration_in(rest.first(size)))
      return ask_or_add(call.input, {Snooze{*duration, subject}});
  }
  return std::nullopt;
}

}  // namespace

Match read_duration(const Call& call) {
  const auto text = joined_amount(call.arguments,
                                  "for all the reminder reminders and this it my page pages alert");
  if (!text) return std::nullopt;
  const Snooze::Subject subject = subject_of_snooze(call.arguments);
  const Snooze resume{std::chrono::minutes(0), subject};
  if (call.verb.key == "unsnooze") return text->empty() ? Match(Reading{resume}) : std::nullopt;
  if (text->empty()) return Reading{Snooze{.subject = subject}};
  if (has_word("off stop cancel 0", *text)) return Reading{resume};
  if (const auto duration = crdt::parse_whole<std::chrono::seconds>(*text))
    return Reading{Snooze{*duration, subject}};
  if (!is_numeric({Kind::kWord, {}, *text})) return ask_about_snooze_with_reason(call);
  Commands options;
  for (const char* unit : {"m", "h"}) {
    if (const auto duration = parse_minutes(*text + unit))
      options.emplace_back(Snooze{*duration, subject});
  }
  return ask("For how long? Give a whole number and a unit, as in `30m`, `2h` or `1d`.",
             std::move(options));
}

Match read_period(const Call& call) {
  const auto text = joined_amount(call.arguments, "for of the this last past");
  if (!text) return std::nullopt;
  if (text->empty()) return Reading{ShowStats{}};
  if (has_word("all alltime all-time", *text)) return Reading{ShowStats{std::chrono::days(0)}};
  if (*text == "today") return Reading{ShowStats{std::chrono::days(1)}};
  // "24h" is one day, "30" is days, and "month" is one month. "6m" is not clear.
  const auto minutes = text->ends_with('m') ? std::nullopt : parse_minutes(*text);
  std::int64_t days = minutes ? std::chrono::ceil<std::chrono::days>(*minutes).count() : -1;
  for (const std::string& amount : {*text, *text + 'd', '1' + *text}) {
    if (days < 0) days = parse_days(amount).value_or(-1);
  }
  if (days > 0 && days <= kLookBackMax.count()) return Reading{ShowStats{std::chrono::days(days)}};
  // "stats job is stuck" is a task.
  if (skip(call.arguments, "for of by per since").size() > 1) return std::nullopt;
  return ask_or_add(call.input, {ShowStats{}},
                    "For which period? Give one such as `7d`, `12w`, `6mo`, `1y` or `all`.");
}

Match read_moment(const Call& call) {
  const std::string_view how =
      "Give a time such as `at 14:05`, `at yesterday 9pm` or `at 20m ago`.";
  if (const auto time = time_in(call.arguments)) return Reading{ShowPast{*time}};
  TypedTime hour;
  const std::string rest = take_day_and_zone(to_lower(text_of(call.arguments)), hour);
  if (rest.empty()) return ask(std::string(how), {ShowTimeline{}});
  if (!is_about_time(call.arguments)) return std::nullopt;
  hour.clock = parse_typed_clock(rest + ":00");
  return ask_or_add(
      call.input, hour.clock ? Commands{ShowPast{hour}} : Commands{},
      in_quotes(text_of(call.arguments)) + " is not a time that I can read. " + std::string(how));
}

}  // namespace slack::incident::grammar
