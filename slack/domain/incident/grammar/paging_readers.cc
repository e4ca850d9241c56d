#include <algorithm>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/english/summons.h"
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
      if (!std::ranges::contains(page.users, token.key)) page.users.push_back(token.key);
    } else if (may_be_name && token.kind == Kind::kWord &&
               std::ranges::contains(names, token.key)) {
      page.name = token.key;
    } else {
      break;
    }
    tokens = next.subspan(1);
    if (!tokens.empty() && tokens[0].kind == Kind::kColon) break;
  }
  return page;
}

bool is_complete_page(Tokens rest) { return skip(rest, "now team oncall on-call").empty(); }

// Returns nothing unless the arguments start with people or one of `names`.
Match read_known_targets(const Call& call, const std::vector<std::string>& names) {
  Tokens rest = call.arguments;
  StartPage page = take_page_targets(rest, names);
  if (!is_complete_page(rest)) page.text = page_text(rest);
  if (!page.users.empty()) return Reading{std::move(page)};
  if (page.name.empty()) return std::nullopt;
  const bool clear = is_complete_page(rest) || rest[0].kind == Kind::kColon;
  return clear || !call.input.vocabulary.has_buttons() ? Reading{page}
                                                       : ask_or_add(call.input, {page});
}

// Reads "ann" and "ann@example.com: it is down".
Match read_page_for_handle(Tokens tokens, const OnCallNames& known) {
  if (tokens.empty() || !known.find_person) return std::nullopt;
  const Tokens rest = tokens.subspan(1);
  if (!is_complete_page(rest) && rest[0].kind != Kind::kColon) return std::nullopt;
  const std::string user = known.find_person(plain_text(tokens[0].raw));
  if (user.empty()) return std::nullopt;
  return Reading{StartPage{{user}, "", is_complete_page(rest) ? "" : page_text(rest)}};
}

}  // namespace

Reading ask_whom(const Input& input, Command command, std::vector<std::string> names,
                 std::string message) {
  constexpr std::size_t kOfferedMax = 3;  // Two more buttons escalate and add a task.
  constexpr std::size_t kAbbreviationCharsMin = 3;
  std::stable_partition(names.begin(), names.end(), [&](const std::string& name) {
    return std::ranges::any_of(input.line.subspan(1), [&](const Token& token) {
      return one_edit_apart(token.key, name) || token.key.starts_with(name) ||
             (token.key.size() >= kAbbreviationCharsMin && name.starts_with(token.key));
    });
  });
  names.resize(std::min(names.size(), kOfferedMax));
  Commands options;
  for (std::string& name : names) {
    auto* page = std::get_if<StartPage>(&command);
    (page != nullptr ? page->name : std::get<SteerPage>(command).name) = std::move(name);
    options.push_back(command);
  }
  if (options.empty()) options.emplace_back(Help{std::string(verb_of(command))});
  if (message.empty())
    message = "Nobody was paged. Whom should I page? Name a person or a policy, as in `page @ann`.";
  return ask_or_add(input, std::move(options), std::move(message));
}

// A task in place of a page would wake nobody, so near misses get a question.
Match read_page(const Call& call) {
  const OnCallNames known = call.input.vocabulary.on_call_names();
  const std::vector<std::string> names = known.all();
  std::vector<std::string> pageable = names;
  for (const std::string& team : known.teams) {
    if (!known.find_person || known.find_person(team).empty()) pageable.push_back(team);
  }
  Match match = read_known_targets(call, pageable);
  if (!match)
    match = read_known_targets(
        {call.input, call.verb, skip(call.arguments, "the team service"), call.marked}, pageable);
  const Tokens rest = skip(call.arguments, "the");
  if (!match) match = read_page_for_handle(rest, known);
  if (match || names.empty()) return match;
  if (rest.empty()) return ask_whom(call.input, StartPage{}, names);
  if (rest[0].kind != Kind::kWord) return std::nullopt;
  const bool alone = is_complete_page(rest.subspan(1));
  if (!alone && rest[1].kind != Kind::kColon) return std::nullopt;
  const auto is_near = [&](const std::string& name) { return one_edit_apart(rest[0].key, name); };
  const bool likely = alone || std::ranges::any_of(names, is_near) || is(rest[0], "oncall on-call");
  return likely ? Match(ask_whom(call.input, StartPage{}, names)) : std::nullopt;
}

Match read_acknowledgement(const Call& call) {
  const Tokens all = call.arguments;
  if (!all.empty() && is(all[0], "all everything") &&
      skip(all.subspan(1), "of my the pages alerts").empty()) {
    return Reading{Acknowledge{.everywhere = true}};
  }
  if (skip(all, "the this it all page pages alert incident").empty()) return Reading{Acknowledge{}};
  if (call.input.vocabulary.on_call_names().all().empty()) return std::nullopt;
  return ask_or_add(call.input, {Acknowledge{}}, "Do you want to acknowledge the page?");
}

Match read_on_call_question(const Input& input, Tokens tokens) {
  const bool asks_who = is(tokens[0], "who who's whos");
  const Tokens subject = is(tokens[0], "when am is") ? skip(tokens, "when am is") : Tokens();
  const bool is_own = !subject.empty() && is(subject[0], "i");
  const bool has_subject = is_own || (!subject.empty() && subject[0].kind == Kind::kUser);
  if (!asks_who && !has_subject && on_call_size(skip(tokens, "is")) == 0) return std::nullopt;
  bool is_about_later = is_own && is(tokens[0], "when");
  if (has_subject) tokens = subject.subspan(1);
  const OnCallNames known = input.vocabulary.on_call_names();
  const std::vector<std::string> names = known.all();
  OnCall command;
  bool on_call = false;
  while (!tokens.empty()) {
    const std::size_t size = on_call_size(tokens);
    if (size > 0) {
      on_call = true;
    } else if (command.schedule.empty() && std::ranges::contains(names, tokens[0].key)) {
      command.schedule = tokens[0].key;
    } else if (!is_padding(tokens[0]) &&
               !is(tokens[0], "who who's whos is the for in on team right now still currently")) {
      const bool is_time = is_about_time(tokens.first(1)) || is(tokens[0], "tonight next weekend");
      if (!is(tokens[0], "today tonight") && !(is_own && is_time)) return std::nullopt;
      is_about_later = is_own;
    }
    tokens = tokens.subspan(std::max<std::size_t>(size, 1));
  }
  // "who is primary?"
  on_call = on_call || std::ranges::contains(known.schedules, command.schedule);
  if (!on_call) return std::nullopt;
  return is_about_later ? Reading{PagerCommand{PagerCommand::Kind::kShifts}}
                        : Reading{std::move(command)};
}

namespace {

// REQUIRES that the first token is the verb of a swap.
Match read_swap(const Input& input, Tokens tokens) {
  using Swap = OnCall::Swap;
  OnCall command{.swap = is(tokens[0], "swap")     ? Swap::kAsk
                         : is(tokens[0], "accept") ? Swap::kAccept
                                                   : Swap::kWithdraw};
  const std::vector<std::string> schedules = input.vocabulary.on_call_names().schedules;
  for (const Token& token : tokens.subspan(1)) {
    if (command.swap == Swap::kAccept && !command.user && token.kind == Kind::kUser) {
      command.user = token.key;
    } else if (command.schedule.empty() && std::ranges::contains(schedules, token.key)) {
      command.schedule = token.key;
    } else if (!is_padding(token) && !is(token, "the my next this shift swap for from")) {
      return ask_or_add(input, {Help{"oncall"}},
                        "I can't tell which shift that is. Try `oncall swap NAME` for your next "
                        "shift. For any other, press it in the console's schedule.");
    }
  }
  return Reading{std::move(command)};
}

}  // namespace

Match read_on_call(const Call& call) {
  Tokens tokens = skip(call.arguments, "who who's is now");
  if (tokens.empty()) return Reading{OnCall{}};
  if (is(tokens[0], "swap accept withdraw")) return read_swap(call.input, tokens);
  OnCall command;
  const bool gives = is(tokens[0], "give");
  if (is(tokens[0], "take")) command.user = std::string(kMe);
  if (gives || command.user) tokens = tokens.subspan(1);
  const OnCallNames known = call.input.vocabulary.on_call_names();
  const bool shows = !gives && !command.user;
  const std::vector<std::string> schedules = shows ? known.all() : known.schedules;
  for (; !tokens.empty(); tokens = tokens.subspan(1)) {
    const Token& token = tokens[0];
    if (gives && !command.user && token.kind == Kind::kUser) {
      command.user = token.key;
    } else if (command.schedule.empty() && token.kind == Kind::kWord &&
               std::ranges::contains(schedules, token.key)) {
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
    const Tokens whole(&call.verb, tokens.data() + tokens.size());
    if (Match match = read_on_call_question(call.input, whole)) return match;
    if (known.schedules.empty() || !skip(tokens.subspan(1)).empty()) return std::nullopt;
    return ask_or_add(call.input, {OnCall{}},
                      "There is no schedule " + in_quotes(tokens[0].raw) + '.');
  }
  return ask_or_add(
      call.input, {OnCall{}, Help{"oncall"}},
      "I can't tell which shift that is. Try `oncall take NAME 2h` or `oncall give NAME @ann`. "
      "For other times, add an override in the console's schedule.");
}

}  // namespace slack::incident::grammar
