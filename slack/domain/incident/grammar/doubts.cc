// Catches the lines whose literal reading is probably not what the sender meant.
#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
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

constexpr std::string_view kDayWords =
    "today morning afternoon evening night noon midnight week weekend month "
    "monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun";
constexpr std::string_view kReasonWords = "about re regarding because for to if";

bool starts_with_digit(const Token& token) {
  return token.kind == Kind::kWord && !token.key.empty() && is_digit(token.key[0]);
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
  return is(rest[0], "if unless") || starts_with_time(rest);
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

// "should we page payments?", but not "can you page payments?"
bool asks_about_paging_first(const Input& input, const Reading& reading) {
  const Tokens words = skip(input.line, "so and hey hi ok okay");
  const bool is_asked = is_question(input.line) && words.size() > 1 &&
                        !is(words[0], "can could would will") && !has_any(input.line, "please pls");
  if ((!is_asked && !asks_for_facts(input.line)) || reading.options.empty()) return false;
  const Command& first = reading.options[0].at(0);
  const auto* steer = std::get_if<SteerPage>(&first);
  return std::holds_alternative<StartPage>(first) ||
         (steer != nullptr && steer->kind <= SteerPage::Kind::kReassign);
}

Reading with_on_call_first(Reading reading) {
  constexpr std::size_t kButtonsMax = 5;
  const Command& first = reading.options[0][0];
  const auto* page = std::get_if<StartPage>(&first);
  const OnCall answer{page != nullptr ? page->name : std::get<SteerPage>(first).name};
  // The last option adds a task, and stays.
  if (reading.options.size() == kButtonsMax) reading.options.erase(reading.options.end() - 2);
  reading.options.insert(reading.options.begin(), Commands{answer});
  reading.command = Ask{"That reads like a question, so I paged nobody."};
  return reading;
}

// Returns the line without the duration and the schedule that a command has taken from it.
std::vector<Token> unread_words(Tokens line, std::chrono::seconds duration,
                                std::string_view schedule) {
  constexpr std::size_t kDurationTokensMax = 8;  // "for the next 1 hour and 30 minutes"
  std::vector<Token> words;
  for (std::size_t at = 0; at < line.size();) {
    // "in 2 hours" is a start, except in "remind me in 2 hours".
    const bool is_start = at > 0 && is(line[at - 1], "in after") && !has_any(line, "remind");
    std::size_t size = is_start ? 0 : std::min(line.size() - at, kDurationTokensMax);
    while (size > 0 && duration_in(line.subspan(at, size)) != duration) --size;
    if (size == 0 && line[at].key != schedule) words.push_back(line[at]);
    at += std::max<std::size_t>(size, 1);
  }
  return words;
}

// Every command acts now. Returns whether this one would leave out a time that the line names.
bool leaves_out_time(Tokens line, const Command& command) {
  if (const auto* page = std::get_if<StartPage>(&command))
    return !page->text.empty() && has_condition(line, page->text);
  const auto* snooze = std::get_if<Snooze>(&command);
  const auto* shift = std::get_if<OnCall>(&command);
  const auto* change = std::get_if<SetIncident>(&command);
  const bool has_duration = snooze != nullptr || shift != nullptr;
  if (!has_duration && !std::holds_alternative<Acknowledge>(command) &&
      (change == nullptr || change->update || change->title))
    return false;
  std::vector<Token> words(line.begin(), line.end());
  if (snooze != nullptr) words = unread_words(line, snooze->duration, {});
  if (shift != nullptr) words = unread_words(line, shift->duration, shift->schedule);
  return std::ranges::any_of(words, [&](const Token& word) {
    // Beside a duration, even a single word or a number can only be another time.
    return starts_with_time({&word, std::as_const(words).data() + words.size()}) ||
           (has_duration && (starts_with_time({&word, 1}) || starts_with_digit(word)));
  });
}

// "snooze the alert" may be meant as a task, and would silence a page that went to someone else.
bool silences_in_other_words(Tokens line, const Command& command) {
  const auto* snooze = std::get_if<Snooze>(&command);
  return snooze != nullptr && snooze->subject == Snooze::Subject::kPages &&
         snooze->duration.count() > 0 && !(line.size() > 1 && is(line[1], "page"));
}

// Returns the question that takes the place of such a command.
Reading ask_about_time(const Input& input, const Command& command) {
  if (std::holds_alternative<StartPage>(command)) return ask_about_delay(input, command);
  if (std::holds_alternative<Snooze>(command)) {
    return ask_or_add(input, {Help{"snooze"}},
                      "I snoozed nothing. A snooze begins now and takes a duration, as in "
                      "`snooze 8h`.");
  }
  if (std::holds_alternative<Acknowledge>(command)) {
    return ask_or_add(input, {Help{"snooze"}, command},
                      "I acknowledged nothing. `ack` acts now and takes no time. To be paged again "
                      "later, use a snooze, as in `snooze 8h`.");
  }
  const auto* shift = std::get_if<OnCall>(&command);
  if (shift == nullptr) {
    return ask("I changed nothing, because I can't wait for a time. The second button acts now.",
               {Add{std::string(text_of(input.line))}, command});
  }
  if (shift->swap == OnCall::Swap::kAsk) {
    return ask_or_add(input, {Help{"away"}},
                      "To ask for cover at a certain time, say when you are away, as in "
                      "`away friday` or `away today 6pm-11pm`.");
  }
  if (!shift->user) {
    return ask_or_add(
        input, {*shift, Show{Report::kWebLink}},
        "I can say who is on call now. For other times, open the console's schedule.");
  }
  return ask_or_add(input, {Help{"oncall"}, OnCall{shift->schedule}, Show{Report::kWebLink}},
                    "A command changes who is on call only from now on. For other times, add an "
                    "override in the console's schedule.");
}

}  // namespace

bool starts_with_time(Tokens text) {
  if (text.empty()) return false;
  if (is(text[0], "later tomorrow tonight")) return true;
  // The time ends where the reason begins, as in "on friday about the certificate".
  const auto begins_reason = [](const Token& token) { return is(token, kReasonWords); };
  const bool is_vague = text.size() > 1 && is(text[0], "at") && is(text[1], "about");
  text = {text.begin(), std::find_if(text.begin() + (is_vague ? 2 : 1), text.end(), begins_reason)};
  if (is(text[0], "for")) return duration_in(text).has_value();
  for (std::size_t size = std::min(text.size() - 1, kDelayTokensMax); size > 0; --size) {
    if (is(text[0], "in after") && duration_in(text.subspan(1, size))) return true;
  }
  // Any other time can be past, as in "on friday we broke the cache", so nothing may follow it.
  const Tokens when = skip(text.subspan(is_vague ? 2 : 0), "at until till on this next");
  return !when.empty() && is_about_time(when.subspan(1)) &&
         (is(when[0], kDayWords) || (is(text[0], "at until till") && starts_with_digit(when[0])));
}

Reading ask_about_delay(const Input& input, Command command) {
  const std::string line(text_of(input.line));
  return ask(
      "I have paged nobody, because I can't wait for a time or a condition. The second button "
      "acts now.",
      {Add{line}, std::move(command), Note{std::nullopt, line}});
}

Reading with_doubts(const Input& input, Reading reading) {
  const auto adds_task = [](const Commands& one) { return std::holds_alternative<Add>(one.at(0)); };
  const bool is_guess = std::ranges::any_of(reading.options, adds_task);
  const Command& first = is_guess ? reading.options[0].at(0) : reading.command;
  // Of the commands that are read for certain, only a page has text that can hide a time.
  const bool may_hide_time =
      std::holds_alternative<StartPage>(first) && input.vocabulary.has_buttons();
  if ((is_guess || may_hide_time) && leaves_out_time(input.line, first))
    return ask_about_time(input, first);
  if (!input.vocabulary.has_buttons() && silences_in_other_words(input.line, reading.command))
    return ask("A program can snooze a page only with `snooze page`.", {reading.command});
  if (asks_about_paging_first(input, reading)) return with_on_call_first(std::move(reading));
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
  if (!speaks_of_joining(rest)) return std::nullopt;
  const std::vector<std::string> names = input.vocabulary.on_call_names().all();
  StartPage page;
  for (const Token& token : rest) {
    if (token.literal) return std::nullopt;
    if (token.kind == Kind::kUser && token.key != kMe) {
      add_once(page.users, token.key);
    } else if (page.name.empty() && std::ranges::contains(names, token.key)) {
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
