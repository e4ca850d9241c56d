// Reads `alerts`, `alert`, `why`, `shifts` and `maintenance`.
#include <algorithm>

#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

using PagerKind = PagerCommand::Kind;

constexpr std::size_t kAlertIdStartMin = 4;
constexpr std::size_t kPagerNameBytesMax = 100;

bool starts_with_alert_id(Tokens tokens) {
  if (tokens.empty()) return false;
  const std::string& key = tokens[0].key;
  return key.size() >= kAlertIdStartMin && key.size() <= kPagerNameBytesMax &&
         (key[0] == 'a' || key[0] == 'k') &&
         key.find_first_not_of("0123456789abcdef", 1) == key.npos && key != "added";
}

bool starts_with_service(const Input& input, Tokens tokens) {
  return !tokens.empty() &&
         std::ranges::contains(input.vocabulary.on_call_names().services, tokens[0].key);
}

Match read_maintenance(const Input& input, Tokens rest) {
  if (skip(rest, "list windows end").empty()) return Reading{PagerCommand{PagerKind::kMaintenance}};
  if (rest.size() == 2 && is(rest[0], "end") && rest[1].kind == Kind::kWord &&
      rest[1].key.size() <= kPagerNameBytesMax)
    return Reading{PagerCommand{PagerKind::kEndMaintenance, rest[1].key}};
  rest = skip(rest, "start on for");
  const bool has_service = starts_with_service(input, rest);
  const auto duration = rest.empty() ? std::nullopt : duration_in(rest.subspan(1));
  if (has_service && duration && duration->count() > 0 && !is_question(input.line))
    return Reading{PagerCommand{PagerKind::kMaintenance, rest[0].key, "", *duration}};
  if (!has_service && !duration && !rest.empty() && !duration_in(rest)) return std::nullopt;
  return ask_or_add(
      input, {PagerCommand{PagerKind::kMaintenance}},
      "That has neither started nor ended maintenance. Name a service and a duration, as in "
      "`maintenance checkout 1h`, or type `maintenance end checkout`.");
}

}  // namespace

Match read_pager_command(const Input& input, Tokens tokens) {
  if (Match match = read_away(input, tokens)) return match;
  if (is(tokens[0], "why")) {
    const Tokens rest = skip(tokens.subspan(1), "was i paged me");
    if (rest.empty()) return Reading{PagerCommand{PagerKind::kWhy}};
    if (rest.size() > 1 || !starts_with_alert_id(rest)) return std::nullopt;
    return Reading{PagerCommand{PagerKind::kWhy, rest[0].key}};
  }
  if (is(tokens[0], "alert") && starts_with_alert_id(tokens.subspan(1))) {
    if (tokens.size() == 2) return Reading{PagerCommand{PagerKind::kWhy, tokens[1].key}};
    return Reading{
        PagerCommand{PagerKind::kAnswer, tokens[1].key, std::string(text_of(tokens.subspan(2)))}};
  }
  // The forms of `muster alerts`.
  if (tokens.size() > 2 && is(tokens[0], "alerts alert") &&
      is(tokens[1], "show ack snooze close note") && starts_with_alert_id(tokens.subspan(2))) {
    if (is(tokens[1], "show")) return Reading{PagerCommand{PagerKind::kWhy, tokens[2].key}};
    const std::string rest = tokens.size() > 3 ? ' ' + std::string(text_of(tokens.subspan(3))) : "";
    return Reading{PagerCommand{PagerKind::kAnswer, tokens[2].key, tokens[1].key + rest}};
  }
  if (const Tokens started = skip(tokens, "start");
      !started.empty() && is(started[0], "maintenance"))
    return read_maintenance(input, started.subspan(1));

  // The list has a button that closes each alert.
  const Tokens noun = skip(tokens, "show list close my all firing");
  if (noun.empty()) return std::nullopt;
  const Tokens rest = skip(noun.subspan(1), "list");
  if (is(noun[0], "shifts") && rest.empty()) return Reading{PagerCommand{PagerKind::kShifts}};
  if (!is(noun[0], "alerts alert")) return std::nullopt;
  if (rest.empty()) return Reading{PagerCommand{}};
  if (!is(noun[0], "alerts") || rest.size() > 1) return std::nullopt;
  if (!starts_with_service(input, rest))
    return ask_or_add(input, {PagerCommand{}},
                      "There is no service " + in_quotes(rest[0].raw) + '.');
  return Reading{PagerCommand{PagerKind::kAlerts, rest[0].key}};
}

}  // namespace slack::incident::grammar
