// Reads `due` and `ticket`.
#include <algorithm>

#include "crdt/base/parse_integer.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/english_date.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::chrono::days kDueAheadMax{3650};

// Reads "3" or "1-3". Returns nothing unless the incident has those tasks.
std::vector<TaskRef> tasks_in_word(const Input& input, std::string_view word) {
  const std::size_t dash = word.find('-');
  const auto first = parse_ref(word.substr(0, dash));
  const auto last = dash == word.npos ? first : parse_ref(word.substr(dash + 1));
  if (!first || !last || !input.has_task(*first) || !input.has_task(*last)) return {};
  std::vector<TaskRef> tasks{*first};
  for (std::uint32_t number = first->number + 1; number <= last->number && tasks.size() <= kRefsMax;
       ++number)
    tasks.push_back({number});
  return tasks;
}

// Moves one number or range from the front to `tasks`, with the words before it.
bool take_task_numbers(const Input& input, Tokens& tokens, std::vector<TaskRef>& tasks) {
  const Tokens rest = skip(tokens, "task tasks and");
  const auto more = rest.empty() ? std::vector<TaskRef>() : tasks_in_word(input, rest[0].key);
  if (more.empty() || tasks.size() + more.size() > kRefsMax) return false;
  tasks.insert(tasks.end(), more.begin(), more.end());
  tokens = rest.subspan(1);
  return true;
}

// "3 due friday", "due 3 friday"
Match read_due(const Input& input, Tokens tokens) {
  if (!has_any(tokens, "due")) return std::nullopt;  // Looking up the tasks takes longer.
  const bool leads = is(tokens[0], "due");
  Tokens rest = leads ? tokens.subspan(1) : tokens;
  std::vector<TaskRef> tasks;
  bool says_due = leads;
  // The day is tried after each number, because in "due 3 5 march" the second is not a task.
  while (take_task_numbers(input, rest, tasks)) {
    Tokens when = skip(rest, "is are");
    if (!leads && (when.empty() || !is(when[0], "due"))) continue;
    says_due = true;
    when = skip(when, "due date");
    if (when.size() == 1 && is(when[0], "none never")) return Reading{SetDue{tasks}};
    if (const auto day = due_day_in(when)) return Reading{SetDue{tasks, day}};
  }
  if (!says_due) return std::nullopt;
  if (tasks.empty()) {
    // In "due 5 march" the number is a part of the day.
    const Tokens named = skip(rest, "task");
    const auto unknown = named.empty() ? std::nullopt : parse_ref(named[0].key);
    if (unknown && !due_day_in(named))
      return ask_or_add(input, {}, phrase::kNoSuchTask + to_text(*unknown) + " in this incident.");
    // "due diligence" is a task.
    if (!rest.empty() && !parse_ref(rest[0].key) && !due_day_in(rest.first(1))) return std::nullopt;
    return ask_or_add(input, {}, "Which task? Put its number first, as in `due 3 friday`.");
  }
  return ask_or_add(input, {},
                    "Which day? Write `friday`, `tomorrow`, `in 2 weeks`, `march 3`, `2026-03-01` "
                    "or `none`.");
}

// "ticket 4521" is a task if the incident has no such number.
Match read_ticket_command(const Input& input, Tokens tokens) {
  const Tokens named = skip(tokens, "create make file open a");
  if (named.empty() || !is(named[0], "ticket tickets")) return std::nullopt;
  Tokens rest = named.subspan(1);
  CreateTickets command;
  if (!rest.empty() && rest.back().kind == Kind::kFlag && rest.back().key == "confirm") {
    command.is_confirmed = true;
    rest = rest.first(rest.size() - 1);
  }
  rest = skip(rest, "for from");
  if (rest.empty() && named.size() == tokens.size()) {
    return ask("Which task? Type `ticket 3`, or `ticket all` for every open task.",
               {CreateTickets{}});
  }
  if (!rest.empty() && is(rest[0], "all") && skip(rest, "all open tasks follow-ups").empty())
    return Reading{command};
  while (take_task_numbers(input, rest, command.tasks)) {
  }
  if (command.tasks.empty() || !skip(rest).empty()) return std::nullopt;
  return is_question(tokens) ? ask_or_add(input, {command}) : Reading{command};
}

}  // namespace

std::optional<DueDay> due_day_in(Tokens tokens) {
  using std::chrono::days;
  std::vector<std::string_view> words;
  for (const Token& token : tokens) {
    if (!is_padding(token) && !is(token, "on by this the of")) words.emplace_back(token.key);
  }
  if (words.size() == 2 && words[0] == "next" && words[1] == "week")
    return DueDay{.ahead = days(7)};
  if (words.size() == 2 && words[0] == "next") words.erase(words.begin());
  if (const auto shown = words.size() > 2 ? parse_shown_time(text_of(tokens)) : std::nullopt) {
    if (shown->clock) return std::nullopt;
    if (!shown->year) return DueDay{.in_year = shown->day};
    const std::chrono::sys_days date(*shown->year / shown->day);
    if (shown->weekday && *shown->weekday != std::chrono::weekday(date)) return std::nullopt;
    return DueDay{.date = date};
  }
  if (words.size() == 1) {
    if (words[0] == "today") return DueDay{};
    if (words[0] == "tomorrow") return DueDay{.ahead = days(1)};
    if (const auto date = parse_date(words[0])) return DueDay{.date = date};
    if (const auto weekday = parse_weekday(words[0])) return DueDay{.weekday = weekday};
  }
  if (words.size() == 2) {
    auto in_year = parse_month_day(words[0], words[1]);
    if (!in_year) in_year = parse_month_day(words[1], words[0]);
    if (in_year) return DueDay{.in_year = in_year};
  }
  const auto span = duration_in(skip(tokens, "in"));
  if (!span || *span % days(1) != days(0) || *span > kDueAheadMax) return std::nullopt;
  return DueDay{.ahead = std::chrono::floor<days>(*span)};
}

Match read_follow_up_command(const Input& input, Tokens tokens) {
  const Match match = read_due(input, tokens);
  return match ? match : read_ticket_command(input, tokens);
}

}  // namespace slack::incident::grammar
