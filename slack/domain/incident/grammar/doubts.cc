// Catches the lines whose literal reading is probably not what a person meant.
#include <algorithm>
#include <utility>

#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kDelayTokensMax = 4;  // "1 hour 30 minutes"

constexpr std::string_view kJoinedPlaces = "incident call bridge channel page here";
constexpr std::string_view kJoinerNouns = "responder responders participant participants";

bool is_joining_word(const Token& token) {
  return is_padding(token) || is(token, kJoinedPlaces) || is(token, kJoinerNouns) ||
         is(token, "a an the this our as to into in on and team");
}

// Whether the tokens have only such words, people, and at most one other word.
bool speaks_of_joining(Tokens tokens) {
  const auto is_topic = [](const Token& token) {
    return is(token, kJoinedPlaces) || is(token, kJoinerNouns);
  };
  const auto is_other = [](const Token& token) {
    return token.kind != Kind::kUser && !is_joining_word(token);
  };
  // "add page @bob" is a task.
  const bool has_direction = std::ranges::any_of(tokens, [](const Token& token) {
    return is(token, "to into here") || is(token, kJoinerNouns);
  });
  return std::ranges::any_of(tokens, is_topic) && has_direction &&
         std::ranges::count_if(tokens, is_other) <= 1;
}

// "in 20 min", "at 14:00" or "tomorrow"
bool starts_with_later_time(Tokens text) {
  if (is(text[0], "later tomorrow tonight")) return true;
  const Tokens rest = text.subspan(1);
  if (rest.empty() || !is(text[0], "in at after")) return false;
  if (is(text[0], "at")) return is_about_time(rest);
  for (std::size_t size = std::min(rest.size(), kDelayTokensMax); size > 0; --size) {
    if (duration_in(rest.first(size))) return true;
  }
  return false;
}

// Whether the text begins by saying when to act. A colon ends the command, and begins its text.
// "when users log in, they get a 500" and "join if you can" are for the responder to read.
bool has_condition(Tokens line, std::string_view text) {
  const auto starts_text = [&](const Token& token) {
    return text_of({&token, line.data() + line.size()}) == text;
  };
  const auto first = std::ranges::find_if(line, starts_text);
  if (first == line.end() || first == line.begin() || first[-1].kind == Kind::kColon) return false;
  const Tokens rest = skip({first, line.end()}, "only but again");
  if (rest.empty() || rest[0].literal) return false;
  return is(rest[0], "if unless") || starts_with_later_time(rest);
}

// "is this resolved?", but not "can you resolve this?"
bool asks_for_facts(Tokens line) {
  const Tokens words = skip(line, "so and hey hi ok okay");
  if (!words.empty() && is(words[0], "resolved fixed")) return is_question(line);
  return !words.empty() && is(words[0], "is isn't are aren't was were has have did does") &&
         (is_question(line) || (words.size() > 1 && is(words[1], "this it that the we")));
}

bool offers_change_first(const Reading& reading) {
  if (reading.options.empty() || reading.options[0].empty()) return false;
  const Command& first = reading.options[0][0];
  return is_change(first) && !std::holds_alternative<Add>(first) &&
         !std::holds_alternative<Note>(first) && !std::holds_alternative<StartPage>(first);
}

}  // namespace

Reading with_doubts(const Input& input, Reading reading) {
  if (!input.from_person()) return reading;
  const std::string line(text_of(input.line));
  if (const auto* page = std::get_if<StartPage>(&reading.command);
      page != nullptr && !page->text.empty() && has_condition(input.line, page->text)) {
    return ask(
        "I have paged nobody, because I can't wait for a time or a condition. To page now, "
        "press Page.",
        {Add{line}, *page, Note{std::nullopt, line}});
  }
  if (reading.asks() && asks_for_facts(input.line) && offers_change_first(reading)) {
    const auto* action = std::get_if<TaskAction>(&reading.options[0][0]);
    const Command answer = action == nullptr ? Command(Show{}) : ShowTask{action->tasks.at(0)};
    if (input.vocabulary.source == Source::kMention) return {answer};
    reading.options.insert(reading.options.begin(), Commands{answer});
  }
  return reading;
}

bool may_ask_for_people(std::string_view text) { return speaks_of_joining(tokenize(text)); }

Match ask_about_added_people(const Input& input, Tokens rest) {
  if (!input.from_person() || !speaks_of_joining(rest)) return std::nullopt;
  const std::vector<std::string> names = input.vocabulary.on_call_names().all();
  StartPage page;
  for (const Token& token : rest) {
    if (token.literal) return std::nullopt;
    if (token.kind == Kind::kUser && token.key != kMe) {
      add_once(page.users, token.key);
    } else if (page.name.empty() && std::ranges::count(names, token.key) > 0) {
      page.name = token.key;
    } else if (!is_joining_word(token)) {
      return std::nullopt;
    }
  }
  if (page.users.empty() && page.name.empty()) return std::nullopt;
  return ask("A task would wake nobody. Do you want to page them?",
             {std::move(page), to_task(rest, input.vocabulary.statuses)});
}

}  // namespace slack::incident::grammar
