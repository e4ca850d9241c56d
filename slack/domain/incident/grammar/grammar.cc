#include "slack/domain/incident/grammar/grammar.h"

#include <algorithm>
#include <utility>

#include "slack/base/markup/markup.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/message.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident {
namespace {

constexpr std::size_t kChoicesMax = 5;  // One row of buttons.
// Slack's longest message has 40,000 characters of up to four bytes.
constexpr std::size_t kInputBytesMax = 160'000;

// Returns the option as input, or nothing if that would not be read as the option. This drops
// options that exceed a limit, and those with an exact form before their last line.
std::optional<std::string> input_for(const grammar::Commands& option,
                                     const Vocabulary& vocabulary) {
  std::string input;
  for (const Command& command : option) {
    if (std::holds_alternative<Ask>(command)) return std::nullopt;
    input.append(input.empty() ? "" : "\n").append(to_text(command));
  }
  if (grammar::read_message(input, vocabulary).commands != option) return std::nullopt;
  return input;
}

}  // namespace

std::vector<std::string> OnCallNames::all() const {
  std::vector<std::string> names = schedules;
  for (const std::string& name : policies) grammar::add_once(names, name);
  for (const std::string& name : services) grammar::add_once(names, name);
  return names;
}

std::vector<Command> parse(std::string_view text, const Vocabulary& vocabulary) {
  if (text.size() > kInputBytesMax) return {Ask{"That message is too long. Send it in parts."}};
  const std::string markup = to_markup(text);
  grammar::Message message = grammar::read_message(markup, vocabulary);
  if (Ask* ask = std::get_if<Ask>(&message.commands.front())) {
    for (const grammar::Commands& option : message.options) {
      if (ask->choices.size() == kChoicesMax) break;
      std::optional<std::string> input = input_for(option, vocabulary);
      const auto same = [&](const Choice& choice) { return choice.command == input; };
      if (!input || std::any_of(ask->choices.begin(), ask->choices.end(), same)) continue;
      ask->choices.push_back({grammar::label_of(option, markup), std::move(*input)});
    }
  }
  return std::move(message.commands);
}

std::string with_choices(const Ask& ask) {
  std::string message = ask.message;
  for (const Choice& choice : ask.choices) message.append("\n• ").append(choice.command);
  return message;
}

bool is_greeting(std::string_view text) {
  return grammar::skip(grammar::tokenize(text), grammar::kInterjections).empty();
}

// "previous deploy broke the cache" is not meant for another incident.
std::optional<std::string> after_previous(std::string_view text) {
  using namespace grammar;
  text = trim(text);
  if (text.size() > kInputBytesMax ||
      to_lower(text.substr(0, kPreviousWord.size())) != kPreviousWord) {
    return std::nullopt;
  }
  const std::string markup = to_markup(text);
  const std::vector<Token> tokens = tokenize(markup);
  if (tokens.empty() || !is(tokens[0], kPreviousWord)) return std::nullopt;
  const Tokens rest =
      Tokens(tokens).subspan(tokens.size() > 1 && is(tokens[1], "incident") ? 2 : 1);
  if (skip(rest).empty()) return "";
  if (rest[0].kind == Kind::kColon) return std::string(text_of(rest.subspan(1)));
  const bool commands =
      is(rest[0], "summary impact root cause lesson lessons")
          ? std::holds_alternative<AddToPostmortem>(parse(text_of(rest)).front())
          : !verbs_called(rest[0].key).empty() || parse_ref(rest[0].key) || is(rest[0], "false");
  return commands ? std::optional(std::string(text_of(rest))) : std::nullopt;
}

}  // namespace slack::incident
