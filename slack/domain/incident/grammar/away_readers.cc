// Reads `away`.
#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

using DayPair = std::pair<DueDay, DueDay>;

constexpr std::size_t kAwayTokensMax = 16;
constexpr std::size_t kAbsenceIdBytesMax = 64;

// Also reads the "2" of "2 to 16 aug", and the "Mon 2 Aug" that Muster shows.
std::optional<DueDay> day_beside(Tokens own, Tokens other) {
  if (own.empty()) return std::nullopt;
  if (auto day = due_day_in(own)) {
    if (day->weekday && is(own[0], "next")) day->ahead = std::chrono::days(1);
    return day;
  }
  if (const auto weekday = own.size() > 2 ? due_day_in(own.first(1)) : std::nullopt;
      weekday && weekday->weekday)
    return day_beside(own.subspan(1), {});
  for (const Token& month : own.size() == 1 ? other : Tokens()) {
    const auto day = due_day_in(std::vector{own[0], month});
    if (day && day->in_year) return day;
  }
  return std::nullopt;
}

// Makes three tokens of "2-16".
std::vector<Token> with_split_ranges(Tokens tokens) {
  std::vector<Token> all;
  for (const Token& token : tokens) {
    const std::size_t dash = token.key.find('-');
    if (token.kind == Kind::kWord && dash <= 2 && dash > 0 && token.key.size() <= 5 &&
        is_digit(token.key[0])) {
      all.push_back({Kind::kWord, token.raw, token.key.substr(0, dash)});
      all.push_back({Kind::kDash, token.raw});
      all.push_back({Kind::kWord, token.raw, token.key.substr(dash + 1)});
    } else if (token.kind == Kind::kDash || !is_padding(token)) {
      all.push_back(token);
    }
  }
  return all;
}

std::optional<DayPair> days_away_in(Tokens typed) {
  if (typed.size() > kAwayTokensMax) return std::nullopt;
  const std::vector<Token> split = with_split_ranges(typed);
  const Tokens tokens = skip(split, "from between");
  if (tokens.size() == 2 && is(tokens[0], "next") && is(tokens[1], "week"))
    return DayPair{{.ahead = std::chrono::days(1), .weekday = std::chrono::Monday},
                   {.weekday = std::chrono::Sunday}};
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const bool is_dash = tokens[i].kind == Kind::kDash;
    if (!is_dash && !is(tokens[i], "to until till through thru and")) continue;
    const Tokens before = tokens.first(i);
    const Tokens after = tokens.subspan(i + 1);
    const auto first = before.empty() && !is_dash ? DueDay() : day_beside(before, after);
    const auto last = day_beside(after, before);
    return first && last ? std::optional(DayPair{*first, *last}) : std::nullopt;
  }
  // Two words are two days in "2027-08-02 2027-08-16". A duration alone does not say when.
  const auto first = tokens.size() == 2 ? due_day_in(tokens.first(1)) : std::nullopt;
  if (const auto last = first && first->date ? due_day_in(tokens.last(1)) : std::nullopt)
    return DayPair{*first, *last};
  const auto day = day_beside(tokens, {});
  if (!day || duration_in(tokens)) return std::nullopt;
  return DayPair{*day, *day};
}

}  // namespace

Match read_away(const Input& input, Tokens tokens) {
  using Kind = PagerCommand::Kind;
  const Tokens verb = skip(tokens, "i i'm im i'll am will be on");
  if (verb.empty() || !is(verb[0], "away holiday vacation ooo pto")) return std::nullopt;
  const Tokens rest = verb.subspan(1);
  const auto days = is_question(input.line) ? std::nullopt : days_away_in(rest);
  if (days) return Reading{PagerCommand{.kind = Kind::kAway, .days = days}};
  if (!is(verb[0], "away")) return std::nullopt;
  if (skip(rest, "list").empty()) return Reading{PagerCommand{Kind::kAway}};
  if (is(rest[0], "end cancel off") && rest.size() <= 2) {
    const std::string id = rest.size() == 2 ? rest[1].key : "";
    if (id.size() <= kAbsenceIdBytesMax && id.find_first_not_of("0123456789abcdef") == id.npos)
      return Reading{PagerCommand{Kind::kEndAway, id}};
  }
  return ask_or_add(
      input, {PagerCommand{Kind::kAway}},
      "You are not marked as away. Give the first and the last day, as in `away 2 aug "
      "to 16 aug`.");
}

}  // namespace slack::incident::grammar
