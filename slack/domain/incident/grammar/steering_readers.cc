#include <algorithm>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

// "escalate", "escalate this to the payments team", "reassign @ann", "reassign ann"
Match read_redirection(const Input& input, SteerPage steer, Tokens rest) {
  const OnCallNames known = input.vocabulary.on_call_names();
  const std::vector<std::string> names = known.all();
  for (; !rest.empty(); rest = rest.subspan(1)) {
    const Token& token = rest[0];
    if (token.kind == Kind::kUser) {
      steer.user = token.key;
    } else if (token.kind == Kind::kWord && std::ranges::contains(names, token.key)) {
      steer.name = token.key;
    } else if (is(token, "to") ? rest.size() > 1
                               : skip({&token, 1}, "this it the my page now").empty()) {
      continue;
    } else {
      if (known.find_person) steer.user = known.find_person(plain_text(token.raw));
      if (steer.user.empty()) return std::nullopt;
    }
    if (!skip(rest.subspan(1), "now team oncall on-call").empty()) return std::nullopt;
    return Reading{std::move(steer)};
  }
  if (steer.kind == SteerPage::Kind::kEscalate) return Reading{std::move(steer)};
  return ask_whom(input, steer, names,
                  "Who should get the page? Name a person or a policy, as in `reassign @ann`. To "
                  "reassign a task, include its number.");
}

Match read_steering_words(const Input& input, Tokens tokens) {
  using enum SteerPage::Kind;
  const Token& verb = tokens[0];
  Tokens rest = tokens.subspan(1);
  if (is(verb, "escalate")) return read_redirection(input, {kEscalate}, rest);
  if (is(verb, "reassign")) return read_redirection(input, {kReassign}, rest);
  if (is(verb, "unack unacknowledge")) {
    if (!skip(rest, "this it that the my page alert").empty()) return std::nullopt;
    return Reading{SteerPage{kUnacknowledge}};
  }
  if (is(verb, "unpage")) {
    const SteerPage unpage{.kind = kCancel, .is_for_own = true};
    if (skip(rest, "now all").empty()) return Reading{unpage};
    return ask_or_add(input, {unpage},
                      "`unpage` takes no name. It ends all pages that you have started here.");
  }
  if (!is(verb, "cancel stop") || rest.empty()) return std::nullopt;
  const bool cancels = is(verb, "cancel");
  if (cancels && is(rest[0], "the this that my")) rest = rest.subspan(1);
  if (rest.empty() || !is(rest[0], cancels ? "page" : "paging") ||
      !skip(rest.subspan(1), "now").empty()) {
    return std::nullopt;
  }
  return Reading{SteerPage{kCancel}};
}

}  // namespace

Match read_steering(const Input& input, Tokens tokens) {
  Match match = read_steering_words(input, tokens);
  if (!match || match->asks() || !is_question(tokens)) return match;
  return ask_or_add(input, {std::move(match->command)},
                    "That reads like a question, so I changed nothing.");
}

Match read_named_answer(const Input& input, Tokens tokens) {
  constexpr std::string_view kVerbs =
      "ack acknowledge unack unacknowledge snooze unsnooze escalate reassign cancel stop unpage";
  if (tokens.size() < 2 || !is(tokens[0], kVerbs)) return std::nullopt;
  const bool has_for = is(tokens[tokens.size() - 2], "for");
  if (!has_for && (tokens.size() > 2 || !is(tokens[0], "ack acknowledge"))) return std::nullopt;
  const Token& name = tokens.back();
  std::string whose;
  if (name.kind == Kind::kUser && has_for && name.key != kMe) whose = name.key;
  if (name.kind == Kind::kWord && (has_for || !is(name, "all page alert"))) {
    const OnCallNames known = input.vocabulary.on_call_names();
    if (std::ranges::contains(known.all(), name.key)) {
      whose = name.key;
    } else if (has_for && known.find_person) {
      whose = known.find_person(plain_text(name.raw));
    }
  }
  if (whose.empty()) return std::nullopt;
  const Tokens head = tokens.first(tokens.size() - (has_for ? 2 : 1));
  const Match match = read_unnamed_command(input, head);
  if (!match || !is_answer(match->command)) return std::nullopt;
  const auto* snooze = std::get_if<Snooze>(&match->command);
  if (snooze != nullptr && snooze->subject == Snooze::Subject::kReminders) return std::nullopt;
  return Reading{for_page(match->command, whose)};
}

}  // namespace slack::incident::grammar
