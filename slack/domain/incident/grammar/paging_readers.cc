#include <algorithm>
#include <utility>

#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

std::string page_text(Tokens tokens) {
  while (!tokens.empty() && (tokens[0].kind == Kind::kColon || tokens[0].kind == Kind::kDash ||
                             tokens[0].raw == ",")) {
    tokens = tokens.subspan(1);
  }
  return skip(tokens, "now").empty() ? "" : std::string(text_of(tokens));
}

// Takes people and at most one of `names` off the front: "@ann, @bob and checkout".
StartPage take_page_targets(Tokens& tokens, const std::vector<std::string>& names) {
  StartPage page;
  for (Tokens next = skip(tokens, "the"); !next.empty(); next = skip(tokens, "and the")) {
    const Token& token = next[0];
    // In "page @ann checkout is down", the name begins the text.
    const bool may_be_name = page.name.empty() && (page.users.empty() || is(tokens[0], "and"));
    if (token.kind == Kind::kUser) {
      if (std::ranges::count(page.users, token.key) == 0) page.users.push_back(token.key);
    } else if (may_be_name && token.kind == Kind::kWord &&
               std::ranges::count(names, token.key) > 0) {
      page.name = token.key;
    } else {
      break;
    }
    tokens = next.subspan(1);
    if (!tokens.empty() && tokens[0].kind == Kind::kColon) break;
  }
  return page;
}

std::vector<std::string> pageable_names(const Input& input) {
  auto [names, schedules] = input.vocabulary.on_call_names();
  names.insert(names.end(), schedules.begin(), schedules.end());
  return std::move(names);
}

Match ask_whom_to_page(const Call& call, const std::vector<std::string>& names) {
  constexpr std::size_t kOfferedMax = 4;
  Commands options;
  for (const std::string& name : names) {
    if (options.size() < kOfferedMax) options.emplace_back(StartPage{.name = name});
  }
  return ask_or_add(call.input, std::move(options),
                    "Whom should I page? Name a person or a policy, as in `page @ann`.");
}

}  // namespace

// A task in place of a page would wake nobody, so near misses get a question.
Match read_page(const Call& call) {
  std::vector<std::string> names = pageable_names(call.input);
  Tokens rest = call.arguments;
  StartPage page = take_page_targets(rest, names);
  const auto is_complete = [](Tokens tokens) {
    return skip(tokens, "now team oncall on-call").empty();
  };
  if (!is_complete(rest)) page.text = page_text(rest);
  if (!page.users.empty()) return Reading{std::move(page)};
  if (!page.name.empty()) {
    const bool clear = is_complete(rest) || rest[0].kind == Kind::kColon;
    return clear ? Reading{page} : ask_or_add(call.input, {page});
  }
  if (names.empty()) return std::nullopt;
  rest = skip(rest, "the");
  if (rest.empty()) return ask_whom_to_page(call, names);
  if (rest[0].kind != Kind::kWord) return std::nullopt;
  const bool alone = is_complete(rest.subspan(1));
  if (!alone && rest[1].kind != Kind::kColon) return std::nullopt;
  const auto is_near = [&](const std::string& name) { return one_edit_apart(rest[0].key, name); };
  const auto others = std::stable_partition(names.begin(), names.end(), is_near);
  const bool likely = (alone && call.input.from_person()) || others != names.begin() ||
                      is(rest[0], "oncall on-call");
  return likely ? ask_whom_to_page(call, names) : std::nullopt;
}

Match read_acknowledgement(const Call& call) {
  if (skip(call.arguments, "the this it all page pages alert incident").empty()) {
    return Reading{Acknowledge{}};
  }
  if (!call.input.from_person() || pageable_names(call.input).empty()) return std::nullopt;
  return ask_or_add(call.input, {Acknowledge{}}, "Do you want to acknowledge the page?");
}

Match read_on_call_question(const Input& input, Tokens tokens) {
  tokens = skip(tokens, "who who's whos is");
  const bool apart = tokens.size() > 1 && is(tokens[0], "on") && is(tokens[1], "call");
  if (!apart && (tokens.empty() || !is(tokens[0], "oncall on-call"))) return std::nullopt;
  const bool complete = skip(tokens.subspan(apart ? 2 : 1), "right now today").empty();
  return complete && input.from_person() ? Match(Reading{OnCall{}}) : std::nullopt;
}

Match read_on_call(const Call& call) {
  Tokens tokens = skip(call.arguments, "who who's is now");
  if (tokens.empty()) return Reading{OnCall{}};
  OnCall command;
  const bool gives = is(tokens[0], "give");
  if (is(tokens[0], "take")) command.user = std::string(kMe);
  if (gives || command.user) tokens = tokens.subspan(1);
  const std::vector<std::string> schedules = call.input.vocabulary.on_call_names().schedules;
  for (; !tokens.empty(); tokens = tokens.subspan(1)) {
    const Token& token = tokens[0];
    if (gives && !command.user && token.kind == Kind::kUser) {
      command.user = token.key;
    } else if (command.schedule.empty() && token.kind == Kind::kWord &&
               std::ranges::count(schedules, token.key) > 0) {
      command.schedule = token.key;
    } else if (!is_padding(token) && !is(token, "the my this shift over to for")) {
      break;
    }
  }
  const auto duration = command.user ? duration_in(tokens) : std::nullopt;
  if (duration) command.duration = *duration;
  if ((tokens.empty() || command.duration.count() > 0) && (command.user || !gives)) {
    return Reading{std::move(command)};
  }
  if (!gives && !command.user) {
    if (!call.input.from_person() || schedules.empty() || !skip(tokens.subspan(1)).empty())
      return std::nullopt;
    return ask_or_add(call.input, {OnCall{}},
                      "There is no schedule " + in_quotes(tokens[0].raw) + '.');
  }
  return ask_or_add(
      call.input, {OnCall{}, Help{"oncall"}},
      "I can't tell which shift that is. Try `oncall take NAME 2h` or `oncall give NAME @ann`.");
}

}  // namespace slack::incident::grammar
