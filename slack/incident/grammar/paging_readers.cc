#include <algorithm>
#include <utility>

#include "slack/incident/grammar/readers.h"
#include "slack/incident/grammar/words.h"

namespace slack::incident::grammar {
namespace {

std::string page_text(Tokens tokens) {
  while (!tokens.empty() && (tokens[0].kind == Kind::kColon || tokens[0].kind == Kind::kDash ||
                             tokens[0].raw == ",")) {
    tokens = tokens.subspan(1);
  }
  return skip(tokens, "now").empty() ? "" : std::string(text_of(tokens));
}

StartPage page_of_users(Tokens tokens) {
  StartPage page;
  for (Tokens next = tokens; !next.empty() && next[0].kind == Kind::kUser;
       next = skip(tokens, "and")) {
    if (std::ranges::count(page.users, next[0].key) == 0) page.users.push_back(next[0].key);
    tokens = next.subspan(1);
  }
  page.text = page_text(tokens);
  return page;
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

Match read_page(const Call& call) {
  if (StartPage page = page_of_users(call.arguments); !page.users.empty()) {
    return Reading{std::move(page)};
  }
  const Tokens tokens = skip(call.arguments, "the");
  auto [names, schedules] = call.input.vocabulary.on_call_names();
  names.insert(names.end(), schedules.begin(), schedules.end());
  if (names.empty()) return std::nullopt;
  if (tokens.empty()) return ask_whom_to_page(call, names);
  if (tokens[0].kind != Kind::kWord) return std::nullopt;
  const std::string& word = tokens[0].key;
  const Tokens rest = tokens.subspan(1);
  const bool alone = skip(rest, "now team oncall on-call").empty();
  const bool clear = alone || rest[0].kind == Kind::kColon;
  if (std::ranges::count(names, word) > 0) {
    const StartPage page{.name = word, .text = alone ? "" : page_text(rest)};
    return clear ? Reading{page} : ask_or_add(call.input, {page});
  }
  // A task in place of a page would wake nobody.
  if (!has_word("oncall on-call", word)) {
    std::erase_if(names, [&](const std::string& name) { return !one_edit_apart(word, name); });
  }
  return clear && !names.empty() ? ask_whom_to_page(call, names) : std::nullopt;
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
  if (!gives && !command.user) return std::nullopt;
  return ask_or_add(
      call.input, {OnCall{}, Help{"oncall"}},
      "I can't tell which shift that is. Try `oncall take NAME 2h` or `oncall give NAME @ann`.");
}

}  // namespace slack::incident::grammar
