// Reads `away`, and the other words for time off. A time with a word that it cannot place has no
// reading, so that nothing is left out.
#include <algorithm>
#include <array>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/english_date.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {
namespace {

using TimeWords = std::vector<Token>;
using ClockTime = std::optional<std::chrono::minutes>;

constexpr std::size_t kTimesAwayMax = 5;
constexpr std::size_t kAwayTokensMax = 64;  // Enough for to_text() of that many.
constexpr std::chrono::days kAwayLengthMax{3650};
constexpr std::size_t kAbsenceIdBytesMax = 64;

constexpr std::string_view kTimeOffNouns =
    "away holiday holidays vacation ooo pto sick unavailable out-of-office day-off time-off";
// These mean time off only beside one of the next two lists. "off tomorrow" may be about a job.
constexpr std::string_view kVagueTimeOffWords = "off out leave half";
constexpr std::string_view kKindsOfTimeOff =
    "office day days time annual parental maternity paternity medical";
constexpr std::string_view kAbsentSubjects = "i'm im i'll am be on";
constexpr std::string_view kTimeOffFillers = "i will a the of take taking have going";

// Makes one token of "14:30" and of "2 pm", and leaves out what says nothing.
TimeWords with_whole_clocks(Tokens tokens) {
  TimeWords all;
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    const Token& token = tokens[at];
    const bool follows_digit = !all.empty() && all.back().kind == Kind::kWord &&
                               !all.back().key.empty() && is_digit(all.back().key.back());
    if (follows_digit && token.kind == Kind::kColon && at + 1 < tokens.size() &&
        !tokens[at + 1].starts_word) {
      all.back().key.append(":").append(tokens[++at].key);
    } else if (follows_digit && is(token, "am pm")) {
      all.back().key += token.key;
    } else if (token.kind == Kind::kDash || !(is_padding(token) || is(token, "on at the of"))) {
      all.push_back(token);
    }
  }
  return all;
}

// Makes three tokens of "2-16", "mon-fri" and "2pm-4pm".
TimeWords with_split_ranges(Tokens tokens) {
  TimeWords all;
  for (const Token& token : tokens) {
    const std::size_t dash = token.key.find('-');
    if (token.kind != Kind::kWord || std::ranges::count(token.key, '-') != 1) {
      all.push_back(token);
      continue;
    }
    all.push_back({Kind::kWord, token.raw, token.key.substr(0, dash)});
    all.push_back({Kind::kDash, token.raw});
    all.push_back({Kind::kWord, token.raw, token.key.substr(dash + 1)});
  }
  return all;
}

// Rewrites "6/19" and "6/19/2027" as due_day_in() takes them.
TimeWords with_spelled_dates(Tokens tokens, bool is_month_first) {
  constexpr int kCentury = 2000;
  TimeWords all;
  for (const Token& token : tokens) {
    std::vector<unsigned> parts;
    for (const std::string_view part : split(token.key, '/'))
      parts.push_back(crdt::parse_integer<std::uint16_t>(part).value_or(0));
    all.push_back(token);
    if (parts.size() != 2 && parts.size() != 3) continue;
    if (!is_month_first) std::swap(parts[0], parts[1]);
    if (parts[0] == 0 || parts[0] > 12 || parts[1] > 31) continue;
    const std::chrono::month month(parts[0]);
    if (parts.size() == 2) {
      all.back().key = to_lower(month_name(month));
      all.push_back({Kind::kWord, token.raw, std::to_string(parts[1])});
      continue;
    }
    const int year = static_cast<int>(parts[2]) % kCentury + kCentury;
    const auto date = std::chrono::year(year) / month / std::chrono::day(parts[1]);
    if (date.ok() && parts[2] > 0) all.back().key = date_text(std::chrono::sys_days(date));
  }
  return all;
}

ClockTime clock_in_word(const Token& token) {
  // time_in() would also take the "6.10" that may be a date.
  if (token.kind != Kind::kWord || is_numeric(token)) return std::nullopt;
  const auto time = time_in(tokenize(token.key));
  if (!time || !time->clock || *time != TypedTime{.clock = time->clock}) return std::nullopt;
  return std::chrono::floor<std::chrono::minutes>(*time->clock);
}

// Removes the first time of day from `words`, and the words that only introduce it or the day.
ClockTime take_clock(TimeWords& words) {
  std::erase_if(words, [](const Token& token) { return is(token, "from starting between"); });
  for (auto word = words.begin(); word != words.end(); ++word) {
    if (const ClockTime clock = clock_in_word(*word)) {
      words.erase(word);
      return clock;
    }
  }
  return std::nullopt;
}

// The "2" of "2-4pm" is the last such hour before the end.
ClockTime take_bare_hour(TimeWords& words, std::chrono::minutes end) {
  using std::chrono::hours;
  const auto hour = crdt::parse_integer<std::uint8_t>(words.back().key);
  if (!hour || *hour == 0 || *hour > 12) return std::nullopt;
  words.pop_back();
  const hours morning(*hour % 12);
  return morning < end && end <= morning + hours(12) ? morning : morning + hours(12);
}

// Also reads the "2" of "2 to 16 aug", and the "Mon 2 Aug" that Muster shows.
std::optional<DueDay> day_beside(Tokens own, Tokens other) {
  if (own.empty() || duration_in(own)) return std::nullopt;  // A duration does not say when.
  if (auto day = due_day_in(own)) {
    if (day->weekday && is(own[0], "next")) day->ahead = std::chrono::days(1);
    return day;
  }
  if (const auto weekday = own.size() > 2 ? due_day_in(own.first(1)) : std::nullopt;
      weekday && weekday->weekday) {
    // In "friday next week", the rest is not the day.
    const auto day = day_beside(own.subspan(1), {});
    return day && (day->date || day->in_year) ? day : std::nullopt;
  }
  for (const Token& month : own.size() == 1 ? other : Tokens()) {
    const auto day = due_day_in(std::vector{own[0], month});
    if (day && day->in_year) return day;
  }
  return std::nullopt;
}

// "next week", "for the rest of the day"
std::optional<TimeAway> named_period_in(Tokens tokens) {
  using namespace std::chrono;
  if (tokens.size() < 2) return std::nullopt;
  const Tokens noun = skip(tokens, "for all whole rest this");
  if (noun.size() == 2 && is(noun[0], "next") && is(noun[1], "week"))
    return TimeAway{{.ahead = days(1), .weekday = Monday}, {.weekday = Sunday}};
  if (noun.size() != 1) return std::nullopt;
  // On a Sunday, a last day "sunday" would be the next one.
  if (is(noun[0], "week")) return TimeAway{.last = {.weekday = Monday}, .until = minutes(0)};
  if (is(noun[0], "weekend")) return TimeAway{{.weekday = Saturday}, {.weekday = Sunday}};
  return is(noun[0], "day today") ? std::optional(TimeAway{}) : std::nullopt;
}

// "friday 2pm" and "monday", or "tomorrow 2" and "4pm"
std::optional<TimeAway> time_between(TimeWords start, TimeWords end) {
  const bool ends_at_clock = !end.empty() && clock_in_word(end[0]);
  ClockTime from = take_clock(start);
  const ClockTime until = take_clock(end);
  if (until && ends_at_clock && !from && !start.empty() && !day_beside(start, {}))
    from = take_bare_hour(start, *until);
  auto first = start.empty() ? DueDay() : day_beside(start, end);
  const auto last = end.empty() && until ? first : day_beside(end, start);
  // "2pm to 4pm on friday"
  if (start.empty() && ends_at_clock && from && from < until) first = last;
  if (!first || !last) return std::nullopt;
  return TimeAway{*first, *last, from, until};
}

// "monday" or nothing, and "3 days"
std::optional<TimeAway> time_lasting(TimeWords start, Tokens amount) {
  using std::chrono::days;
  const auto length = duration_in(amount);
  if (!length || length->count() == 0 || *length > kAwayLengthMax) return std::nullopt;
  const ClockTime from = take_clock(start);
  const auto first = start.empty() ? DueDay() : day_beside(start, {});
  if (!first) return std::nullopt;
  TimeAway time{.first = *first, .from = from};
  const bool counts_days = amount.back().key.find_first_of("dw") != std::string::npos;
  if (counts_days && *length % days(1) == days(0)) {
    time.day_count = std::chrono::floor<days>(*length);
  } else if (from || *first == DueDay()) {
    time.length = *length;
  } else {
    return std::nullopt;
  }
  return time;
}

// `others` are all the words, which may have the month.
std::optional<TimeAway> time_away_in(Tokens tokens, Tokens others) {
  if (auto period = named_period_in(tokens)) return period;
  for (auto word = tokens.begin(); word != tokens.end(); ++word) {
    const TimeWords before(tokens.begin(), word);
    const TimeWords after(word + 1, tokens.end());
    if (is(*word, "for") && duration_in(after)) return time_lasting(before, after);
    if (is(*word, "to until till til through thru") ||
        (word->kind == Kind::kDash && !before.empty()) ||
        (is(*word, "and") && has_any(before, "between")))
      return time_between(before, after);
  }
  // Two words are two days in "2027-08-02 2027-08-16".
  if (tokens.size() == 2 && parse_date(tokens[0].key) && parse_date(tokens[1].key))
    return time_between({tokens[0]}, {tokens[1]});
  // "tomorrow from 3pm" ends with the day, but "from monday" does not say when.
  const bool has_start = tokens.size() > 1 && is(tokens[tokens.size() - 2], "from");
  const ClockTime from = has_start ? clock_in_word(tokens.back()) : std::nullopt;
  if (from) tokens = tokens.first(tokens.size() - 2);
  const auto day = from && tokens.empty() ? DueDay() : day_beside(skip(tokens, "for"), others);
  if (!day || duration_in(tokens)) return std::nullopt;
  return TimeAway{*day, *day, from};
}

// "monday and friday". Returns nothing unless it can read all.
std::vector<TimeAway> list_of_times_away(Tokens tokens) {
  if (const auto whole = time_away_in(tokens, {})) return {*whole};
  std::vector<TimeAway> times;
  for (auto begin = tokens.begin(); times.size() < kTimesAwayMax;) {
    const auto end =
        std::find_if(begin, tokens.end(), [](const Token& token) { return is(token, "and"); });
    const auto time = time_away_in(Tokens(begin, end), tokens);
    if (!time) break;
    times.push_back(*time);
    if (end == tokens.end()) return times;
    begin = end + 1;
  }
  return {};
}

// Returns each possible reading, of which "6/7" has two.
std::vector<std::vector<TimeAway>> times_away_in(Tokens tokens) {
  std::vector<std::vector<TimeAway>> readings;
  if (tokens.size() > kAwayTokensMax) return readings;
  const TimeWords words = with_split_ranges(with_whole_clocks(skip(tokens)));
  for (const bool is_month_first : {true, false}) {
    auto times = list_of_times_away(with_spelled_dates(words, is_month_first));
    if (!times.empty() && !std::ranges::contains(readings, times))
      readings.push_back(std::move(times));
  }
  return readings;
}

bool is_time_off_word(const Token& token) {
  return std::ranges::any_of(std::array{kTimeOffNouns, kVagueTimeOffWords, kKindsOfTimeOff,
                                        kAbsentSubjects, kTimeOffFillers},
                             [&](std::string_view words) { return is(token, words); });
}

Reading ask_for_days(const Input& input) {
  return ask_or_add(
      input, {PagerCommand{PagerCommand::Kind::kAway}},
      "You are not marked as away. Give the first and the last day, as in `away 2 aug "
      "to 16 aug`, or the hours, as in `away tomorrow 2pm-4pm`.");
}

// `rest` follows the verb, and has no days.
Reading read_away_without_days(const Input& input, Tokens rest) {
  using Kind = PagerCommand::Kind;
  if (skip(rest, "list").empty()) return {PagerCommand{Kind::kAway}};
  if (is(rest[0], "end cancel off") && rest.size() <= 2) {
    const std::string id = rest.size() == 2 ? rest[1].key : "";
    if (id.size() <= kAbsenceIdBytesMax && id.find_first_not_of("0123456789abcdef") == id.npos)
      return {PagerCommand{Kind::kEndAway, id}};
  }
  return ask_for_days(input);
}

// True of no words, and of "next week except wednesday". In "I'm off 3", the number is a task.
bool may_begin_with_days(Tokens tokens) {
  if (tokens.size() == 1 && parse_ref(tokens[0].key)) return false;
  return std::ranges::all_of(
      tokens.first(std::min<std::size_t>(tokens.size(), 2)), [](const Token& token) {
        return is_about_time({&token, 1}) || is(token, "from for to until till through and next");
      });
}

}  // namespace

Match read_away(const Input& input, Tokens tokens) {
  const Tokens lead(tokens.begin(), std::ranges::find_if_not(tokens, is_time_off_word));
  Tokens when = tokens.subspan(lead.size());
  // "taking friday off"
  const bool ends_with_off = !when.empty() && is(when.back(), "off");
  if (ends_with_off) when = when.first(when.size() - 1);
  const bool has_noun = has_any(lead, kTimeOffNouns);
  if (!has_noun && !ends_with_off && !has_any(lead, kVagueTimeOffWords)) return std::nullopt;
  const bool is_clear =
      has_noun || has_any(lead, kKindsOfTimeOff) || has_any(lead, kAbsentSubjects);

  Commands options;
  for (std::vector<TimeAway>& times : times_away_in(when))
    options.emplace_back(PagerCommand{.kind = PagerCommand::Kind::kAway, .away = std::move(times)});
  const bool asks =
      is_question(input.line) || (lead.size() > 1 && is(lead[0], "am will") && is(lead[1], "i"));
  // "half day tomorrow" does not say which half.
  if (options.empty() || asks || has_any(lead, "half")) {
    const Tokens verb = skip(tokens, "i i'm im i'll am will be on");
    if (!verb.empty() && is(verb[0], "away")) return read_away_without_days(input, verb.subspan(1));
    return is_clear && may_begin_with_days(when) ? Match(ask_for_days(input)) : std::nullopt;
  }
  if (options.size() > 1)
    return ask_or_add(input, std::move(options), "You are not marked as away. Which do you mean?");
  if (is_clear) return Reading{std::move(options[0])};
  return ask_or_add(input, std::move(options), "Are you away then?");
}

}  // namespace slack::incident::grammar
